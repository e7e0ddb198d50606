#pragma once
// Replaces a header of Visual C++, as far as the Windows SDK needs it.
#if defined(_MSC_VER)
typedef long long jmp_buf[32];
#endif

// Replaces a header of Visual C++, as far as the Windows SDK needs it.
#include "vcruntime.h"

#if defined(_MSC_VER) && !defined(CLUS_TEST_SETJMP_H)
#define CLUS_TEST_SETJMP_H
typedef long long jmp_buf[32];
#endif

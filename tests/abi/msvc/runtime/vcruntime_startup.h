#pragma once
// Replaces a header of Visual C++, as far as the Windows SDK needs it.
#if defined(_MSC_VER)
typedef enum { _crt_argv_no_arguments, _crt_argv_unexpanded_arguments } _crt_argv_mode;
#endif

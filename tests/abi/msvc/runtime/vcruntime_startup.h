// Replaces a header of Visual C++, as far as the Windows SDK needs it.
#include "vcruntime.h"

#if defined(_MSC_VER) && !defined(CLUS_TEST_VCRUNTIME_STARTUP_H)
#define CLUS_TEST_VCRUNTIME_STARTUP_H
typedef enum { _crt_argv_no_arguments, _crt_argv_unexpanded_arguments } _crt_argv_mode;
#endif

// Replaces a header of Visual C++, as far as the Windows SDK needs it.
#include "vcruntime.h"

#if defined(_MSC_VER) && !defined(CLUS_TEST_EXCPT_H)
#define CLUS_TEST_EXCPT_H
typedef enum { ExceptionContinueExecution, ExceptionContinueSearch } EXCEPTION_DISPOSITION;
#define EXCEPTION_EXECUTE_HANDLER 1
#define EXCEPTION_CONTINUE_SEARCH 0
#endif

#pragma once
// Replaces a header of Visual C++, as far as the Windows SDK needs it.
#if defined(_MSC_VER)
#include <vcruntime.h>
typedef enum { ExceptionContinueExecution, ExceptionContinueSearch } EXCEPTION_DISPOSITION;
#define EXCEPTION_EXECUTE_HANDLER 1
#define EXCEPTION_CONTINUE_SEARCH 0
#endif

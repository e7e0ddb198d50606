/* What resource DLLs and callers of resutils need of <windows.h>, beyond clusapi/platform.h. */
#ifndef CLUSAPI_RESOURCE_PLATFORM_H
#define CLUSAPI_RESOURCE_PLATFORM_H

#include "errors.h"
#include "platform.h"

/* CLUSAPI_RESOURCE_EXPORT stands before Startup or StartupEx, in C and in C++, and lets the host find it. */
#if defined(__cplusplus)
#define CLUSAPI_RESOURCE_LINKAGE extern "C"
#else
#define CLUSAPI_RESOURCE_LINKAGE
#endif

#if defined(_WIN32)

#include <winsvc.h>

#define CLUSAPI_RESOURCE_EXPORT CLUSAPI_RESOURCE_LINKAGE __declspec(dllexport)

#else /* !_WIN32 */

#include <string.h>

#define CLUSAPI_RESOURCE_EXPORT CLUSAPI_RESOURCE_LINKAGE __attribute__((visibility("default")))

#if defined(__cplusplus)
extern "C" {
#endif

typedef LONGLONG INT64;
typedef LONG* LPLONG;
typedef ULONGLONG* PULONGLONG;
typedef LPCWSTR LPCTSTR;
typedef HANDLE HLOCAL;
typedef struct SC_HANDLE__* SC_HANDLE;
typedef SC_HANDLE* LPSC_HANDLE;

#ifndef FIELD_OFFSET
#define FIELD_OFFSET(type, field) ((LONG)offsetof(type, field))
#endif
#ifndef ZeroMemory
#define ZeroMemory(destination, length) memset((destination), 0, (length))
#endif
#ifndef UNREFERENCED_PARAMETER
#define UNREFERENCED_PARAMETER(parameter) ((void)(parameter))
#endif

#ifndef ERROR_NOT_READY
#define ERROR_NOT_READY 21L
#endif
#ifndef ERROR_MOD_NOT_FOUND
#define ERROR_MOD_NOT_FOUND 126L
#endif
#ifndef ERROR_BAD_ARGUMENTS
#define ERROR_BAD_ARGUMENTS 160L
#endif
#ifndef ERROR_OPERATION_ABORTED
#define ERROR_OPERATION_ABORTED 995L
#endif
#ifndef ERROR_SERVICE_ALREADY_RUNNING
#define ERROR_SERVICE_ALREADY_RUNNING 1056L
#endif
#ifndef ERROR_SERVICE_DISABLED
#define ERROR_SERVICE_DISABLED 1058L
#endif
#ifndef ERROR_SERVICE_DOES_NOT_EXIST
#define ERROR_SERVICE_DOES_NOT_EXIST 1060L
#endif
#ifndef ERROR_SERVICE_NOT_ACTIVE
#define ERROR_SERVICE_NOT_ACTIVE 1062L
#endif
#ifndef ERROR_SERVICE_NEVER_STARTED
#define ERROR_SERVICE_NEVER_STARTED 1077L
#endif
#ifndef ERROR_CANCELLED
#define ERROR_CANCELLED 1223L
#endif
#ifndef ERROR_REVISION_MISMATCH
#define ERROR_REVISION_MISMATCH 1306L
#endif
#ifndef ERROR_RESOURCE_NOT_PRESENT
#define ERROR_RESOURCE_NOT_PRESENT 4316L
#endif
#ifndef NTE_BAD_DATA
#define NTE_BAD_DATA ((HRESULT)0x80090005)
#endif
#ifndef NTE_BAD_KEYSET
#define NTE_BAD_KEYSET ((HRESULT)0x80090016)
#endif

#define LMEM_FIXED 0x0000
#define LMEM_ZEROINIT 0x0040
#define LPTR (LMEM_FIXED | LMEM_ZEROINIT)

/* The memory that resutils gives and takes; libresutils.so has both functions. LocalAlloc takes LMEM_FIXED or LPTR, and
 * fails with null and a last error. LocalFree also takes null, and returns null. */
#pragma GCC visibility push(default)
HLOCAL WINAPI LocalAlloc(UINT uFlags, SIZE_T uBytes);
HLOCAL WINAPI LocalFree(HLOCAL hMem);
#pragma GCC visibility pop

#if defined(__cplusplus)
}
#endif

#endif /* !_WIN32 */

#endif /* CLUSAPI_RESOURCE_PLATFORM_H */

/* Tells a program of its own calls. Of this library alone: the real clusapi.dll has no such function, so a program that is
 * to run with both finds it by name (GetProcAddress, dlsym) and does without it where it is missing. */
#ifndef CLUSAPI_OBSERVER_H
#define CLUSAPI_OBSERVER_H

#include "types.h"

#if defined(__cplusplus)
extern "C" {
#endif

#if !defined(_WIN32)
#pragma GCC visibility push(default)
#endif

/* Runs on the calling thread, before the function does. It must not call the API.
 *   pszFunction  the exported name, in ASCII; valid until the observer returns. */
typedef void(WINAPI* PCLUSAPI_CALL_OBSERVER)(const char* pszFunction);

/* Has an observer told of every later call that the process makes of this library. The host of resource DLLs finds
 * forbidden calls so. A process has one observer: this one replaces the last. Other threads may still be in the last one
 * when this function returns.
 *   pfnObserver  null: nobody is told any more.
 * Returns ERROR_SUCCESS. */
DWORD WINAPI ClusapiObserveCalls(PCLUSAPI_CALL_OBSERVER pfnObserver);
typedef DWORD(WINAPI* PCLUSAPI_OBSERVE_CALLS)(PCLUSAPI_CALL_OBSERVER pfnObserver);

#if !defined(_WIN32)
#pragma GCC visibility pop
#endif

#if defined(__cplusplus)
}
#endif

#endif /* CLUSAPI_OBSERVER_H */

/* resapi.h: the contract of a resource DLL and the functions of resutils.dll, for C and C++, on Windows and on Linux.
 *
 * Names, layouts and values are those of the Windows SDK. This header takes the place of the toolchain's own resapi.h:
 * name this folder first. Link with resutils and clusapi. On Linux mind <syslog.h>, which has its own LOG_WARNING. */
#ifndef CLUSAPI_RESAPI_H
#define CLUSAPI_RESAPI_H

#include <stdio.h> /* programs rely on it, because the SDK's header includes it */

#include "clusapi.h"
#include "clusapi/resource_contract.h"
#include "clusapi/resutils.h"

#define _RESAPI_DEFINES_
#define _RESAPI_

#endif /* CLUSAPI_RESAPI_H */

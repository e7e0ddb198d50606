// Stubs for the exports of resutils.dll whose behavior is not documented.
#include "base/unknown_parameters.hpp"
#include "resapi.h"

DWORD WINAPI ResUtilVerifyShutdownSafe(DWORD, DWORD, PDWORD) { return ERROR_CALL_NOT_IMPLEMENTED; }

// The remaining exports have no public prototype. exports.def lists which of them exist on x86.

#if defined(_WIN32)
#define CLUS_VISIBLE
#else
#define CLUS_VISIBLE __attribute__((visibility("default")))
#endif

#define CLUS_UNKNOWN(Name, result)                                      \
  extern "C" CLUS_VISIBLE DWORD_PTR WINAPI Name CLUS_PARAMETERS(Name) { \
    SetLastError(ERROR_CALL_NOT_IMPLEMENTED);                           \
    return result;                                                      \
  }

// A stub returns 0 instead of an error code if the function's name suggests a BOOL or void result.
CLUS_UNKNOWN(ClusterEnumTasks, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterFileShareCreate, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterFileShareDelete, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterFileShareUpdate, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterFreeTaskInfo, 0)
CLUS_UNKNOWN(ClusterFreeTaskList, 0)
CLUS_UNKNOWN(ClusterGetTaskNode, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterIsClusterDisk, 0)
CLUS_UNKNOWN(ClusterSharedVolumeCheckSnapshotPresence, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterSharedVolumeCreateSnapshot, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterSharedVolumeReleaseSnapshot, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterTaskChange_TS_V1, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterTaskChangeFromXML, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterTaskChangeFromXMLFile, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterTaskCreate_TS_V1, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterTaskCreateFromXML, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterTaskCreateFromXMLFile, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterTaskDelete, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterTaskDelete_TS_V1, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusterTaskExists_TS_V1, 0)
CLUS_UNKNOWN(ClusterTaskQuery, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ClusWorkerStart, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(CreateClusterStorageSpacesClustering, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(CreateClusterStorageSpacesResourceLocator, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(CreateClusterStorageSpacesSubProvider, ERROR_CALL_NOT_IMPLEMENTED)
CLUS_UNKNOWN(ResUtilGetResourceDependencyByNameAndClass, ERROR_CALL_NOT_IMPLEMENTED)

/* The contract between a resource DLL and its host: the entry points, the callbacks, and the tables of both. */
#ifndef CLUSAPI_RESOURCE_CONTRACT_H
#define CLUSAPI_RESOURCE_CONTRACT_H

#include "resource_dll.h"
#include "resource_platform.h"

#if defined(__cplusplus)
extern "C" {
#endif

typedef PVOID RESID;            /* what the DLL calls a resource: the result of its Open */
typedef HANDLE RESOURCE_HANDLE; /* what the host calls it: the first argument of the callbacks */
typedef INT64 PRES_CTL_CTX;     /* a control call that ends later; a number, in spite of its name */
typedef INT64 PRESTYPE_CTL_CTX;

typedef LOG_LEVEL* PLOG_LEVEL;
typedef FAILURE_TYPE* PFAILURE_TYPE;
typedef VM_RESDLL_CONTEXT* PVM_RESDLL_CONTEXT;
typedef RESDLL_CONTEXT_OPERATION_TYPE* PRESDLL_CONTEXT_OPERATION_TYPE;

/* ---- reports -------------------------------------------------------------------------------------------------- */

#define ClusterResourceCannotComeOnlineOnThisNode ((CLUSTER_RESOURCE_STATE)(ClusterResourcePending - 1))
#define ClusterResourceCannotComeOnlineOnAnyNode ((CLUSTER_RESOURCE_STATE)(ClusterResourcePending - 2))

typedef struct RESOURCE_STATUS {
  CLUSTER_RESOURCE_STATE ResourceState;
  DWORD CheckPoint;   /* a report of a pending state counts only if this has changed */
  DWORD WaitHint;     /* unused */
  HANDLE EventHandle; /* optional: is signalled when the resource fails; on Linux a file descriptor */
} RESOURCE_STATUS, *PRESOURCE_STATUS;

typedef struct RESOURCE_STATUS_EX {
  CLUSTER_RESOURCE_STATE ResourceState;
  DWORD CheckPoint;
  HANDLE EventHandle;
  DWORD ApplicationSpecificErrorCode;
  DWORD Flags; /* CLUSRESDLL_STATUS_... */
  DWORD WaitHint;
} RESOURCE_STATUS_EX, *PRESOURCE_STATUS_EX;

#define ResUtilInitializeResourceStatus(status) ZeroMemory(status, sizeof(RESOURCE_STATUS))
#define ResUtilInitializeResourceStatusEx(status) ZeroMemory(status, sizeof(RESOURCE_STATUS_EX))

/* ---- inputs of control codes ---------------------------------------------------------------------------------- */

typedef struct GET_OPERATION_CONTEXT_PARAMS {
  DWORD Size;
  DWORD Version;
  RESDLL_CONTEXT_OPERATION_TYPE Type;
  DWORD Priority;
} GET_OPERATION_CONTEXT_PARAMS, *PGET_OPERATION_CONTEXT_PARAMS;

typedef struct POST_UPGRADE_VERSION_INFO {
  DWORD newMajorVersion;
  DWORD newUpgradeVersion;
  DWORD oldMajorVersion;
  DWORD oldUpgradeVersion;
  DWORD reserved;
} POST_UPGRADE_VERSION_INFO, *PPOST_UPGRADE_VERSION_INFO;

/* ---- callbacks: the DLL calls the host ------------------------------------------------------------------------ */

#define CLUSRES_DISABLE_WPR_WATCHDOG_FOR_ONLINE_CALLS 0x00000001
#define CLUSRES_DISABLE_WPR_WATCHDOG_FOR_OFFLINE_CALLS 0x00000002
#define ARM_WPR_WATCHDOG_USING_CURRENT_START_AFTER (~(ULONGLONG)0)

/* Both return a RESOURCE_EXIT_STATE. */
typedef DWORD(WINAPI* PSET_RESOURCE_STATUS_ROUTINE)(RESOURCE_HANDLE ResourceHandle, PRESOURCE_STATUS ResourceStatus);
typedef DWORD(WINAPI* PSET_RESOURCE_STATUS_ROUTINE_EX)(RESOURCE_HANDLE ResourceHandle,
                                                       PRESOURCE_STATUS_EX ResourceStatus);
/* The format is that of FormatMessage: "%1", "%2!u!". Like every variadic function it is not WINAPI. */
typedef VOID (*PLOG_EVENT_ROUTINE)(RESOURCE_HANDLE ResourceHandle, LOG_LEVEL LogLevel, LPCWSTR FormatString, ...);
typedef VOID(WINAPI* PQUORUM_RESOURCE_LOST)(RESOURCE_HANDLE Resource);
typedef DWORD(WINAPI* PSET_RESOURCE_LOCKED_MODE_ROUTINE)(RESOURCE_HANDLE ResourceHandle, BOOL LockedModeEnabled,
                                                         DWORD LockedModeReason);
typedef DWORD(WINAPI* PSET_RESOURCE_LOCKED_MODE_EX_ROUTINE)(RESOURCE_HANDLE ResourceHandle, BOOL LockedModeEnabled,
                                                            DWORD LockedModeReason, DWORD LockedModeFlags);
typedef DWORD(WINAPI* PSIGNAL_FAILURE_ROUTINE)(RESOURCE_HANDLE ResourceHandle, FAILURE_TYPE FailureType,
                                               DWORD ApplicationSpecificErrorCode);
typedef DWORD(WINAPI* PSET_RESOURCE_INMEMORY_NODELOCAL_PROPERTIES_ROUTINE)(RESOURCE_HANDLE ResourceHandle,
                                                                           unsigned char* propertyListBuffer,
                                                                           DWORD propertyListBufferSize);
typedef DWORD(WINAPI* PEND_CONTROL_CALL)(PRES_CTL_CTX context, DWORD status);
typedef DWORD(WINAPI* PEND_TYPE_CONTROL_CALL)(PRESTYPE_CTL_CTX context, DWORD status);
typedef DWORD(WINAPI* PEXTEND_RES_CONTROL_CALL)(PRES_CTL_CTX context, DWORD newTimeoutInMs);
typedef DWORD(WINAPI* PEXTEND_RES_TYPE_CONTROL_CALL)(PRESTYPE_CTL_CTX context, DWORD newTimeoutInMs);
typedef DWORD(WINAPI* PRAISE_RES_TYPE_NOTIFICATION)(LPCWSTR ResourceType, PBYTE pPayload, DWORD payloadSize);
typedef DWORD(WINAPI* PCHANGE_RESOURCE_PROCESS_FOR_DUMPS)(RESOURCE_HANDLE resource, LPCWSTR processName,
                                                          DWORD processId, BOOL isAdd);
typedef DWORD(WINAPI* PCHANGE_RES_TYPE_PROCESS_FOR_DUMPS)(LPCWSTR resourceTypeName, LPCWSTR processName,
                                                          DWORD processId, BOOL isAdd);
typedef DWORD(WINAPI* PSET_INTERNAL_STATE)(RESOURCE_HANDLE ResourceHandle, CLUSTER_RESOURCE_APPLICATION_STATE stateType,
                                           BOOL active);
typedef DWORD(WINAPI* PREQUEST_DUMP_ROUTINE)(RESOURCE_HANDLE ResourceHandle, BOOL DumpDueToCallInProgress,
                                             DWORD DumpDelayInMs);
typedef DWORD(WINAPI* PSET_RESOURCE_WPR_POLICY_ROUTINE)(RESOURCE_HANDLE ResourceHandle, DWORD WprPolicyFlags);
typedef DWORD(WINAPI* PARM_WPR_WATCHDOG_FOR_CURRENT_RESOURCE_CALL_ROUTINE)(RESOURCE_HANDLE ResourceHandle,
                                                                           ULONGLONG TimeoutInMs);

typedef struct CLRES_CALLBACK_FUNCTION_TABLE {
  PLOG_EVENT_ROUTINE LogEvent;
  PSET_RESOURCE_STATUS_ROUTINE_EX SetResourceStatusEx;
  PSET_RESOURCE_LOCKED_MODE_ROUTINE SetResourceLockedMode;
  PSIGNAL_FAILURE_ROUTINE SignalFailure;
  PSET_RESOURCE_INMEMORY_NODELOCAL_PROPERTIES_ROUTINE SetResourceInMemoryNodeLocalProperties;
  PEND_CONTROL_CALL EndControlCall;
  PEND_TYPE_CONTROL_CALL EndTypeControlCall;
  PEXTEND_RES_CONTROL_CALL ExtendControlCall;
  PEXTEND_RES_TYPE_CONTROL_CALL ExtendTypeControlCall;
  PRAISE_RES_TYPE_NOTIFICATION RaiseResTypeNotification;
  PCHANGE_RESOURCE_PROCESS_FOR_DUMPS ChangeResourceProcessForDumps;
  PCHANGE_RES_TYPE_PROCESS_FOR_DUMPS ChangeResTypeProcessForDumps;
  PSET_INTERNAL_STATE SetInternalState;
  PSET_RESOURCE_LOCKED_MODE_EX_ROUTINE SetResourceLockedModeEx;
  PREQUEST_DUMP_ROUTINE RequestDump;
  PSET_RESOURCE_WPR_POLICY_ROUTINE SetResourceWprPolicy;
  PARM_WPR_WATCHDOG_FOR_CURRENT_RESOURCE_CALL_ROUTINE ArmWprWatchdogForCurrentResourceCall;
} CLRES_CALLBACK_FUNCTION_TABLE, *PCLRES_CALLBACK_FUNCTION_TABLE;

/* ---- entry points: the host calls the DLL --------------------------------------------------------------------- */

typedef RESID(WINAPI* POPEN_ROUTINE)(LPCWSTR ResourceName, HKEY ResourceKey, RESOURCE_HANDLE ResourceHandle);
typedef VOID(WINAPI* PCLOSE_ROUTINE)(RESID Resource);
typedef DWORD(WINAPI* PONLINE_ROUTINE)(RESID Resource, LPHANDLE EventHandle);
typedef DWORD(WINAPI* POFFLINE_ROUTINE)(RESID Resource);
typedef VOID(WINAPI* PTERMINATE_ROUTINE)(RESID Resource);
typedef BOOL(WINAPI* PLOOKS_ALIVE_ROUTINE)(RESID Resource);
typedef BOOL(WINAPI* PIS_ALIVE_ROUTINE)(RESID Resource);
typedef DWORD(WINAPI* PARBITRATE_ROUTINE)(RESID Resource, PQUORUM_RESOURCE_LOST LostQuorumResource);
typedef DWORD(WINAPI* PRELEASE_ROUTINE)(RESID Resource);
typedef DWORD(WINAPI* PRESOURCE_CONTROL_ROUTINE)(RESID Resource, DWORD ControlCode, PVOID InBuffer, DWORD InBufferSize,
                                                 PVOID OutBuffer, DWORD OutBufferSize, LPDWORD BytesReturned);
typedef DWORD(WINAPI* PRESOURCE_TYPE_CONTROL_ROUTINE)(LPCWSTR ResourceTypeName, DWORD ControlCode, PVOID InBuffer,
                                                      DWORD InBufferSize, PVOID OutBuffer, DWORD OutBufferSize,
                                                      LPDWORD BytesReturned);

/* From version 2. */
typedef RESID(WINAPI* POPEN_V2_ROUTINE)(LPCWSTR ResourceName, HKEY ResourceKey, RESOURCE_HANDLE ResourceHandle,
                                        DWORD OpenFlags);
typedef DWORD(WINAPI* PONLINE_V2_ROUTINE)(RESID Resource, LPHANDLE EventHandle, DWORD OnlineFlags, PBYTE InBuffer,
                                          DWORD InBufferSize, DWORD Reserved);
typedef DWORD(WINAPI* POFFLINE_V2_ROUTINE)(RESID Resource, LPCWSTR DestinationNodeName, DWORD OfflineFlags,
                                           PBYTE InBuffer, DWORD InBufferSize, DWORD Reserved);
typedef DWORD(WINAPI* PCANCEL_ROUTINE)(RESID Resource, DWORD CancelFlags_RESERVED);

/* From version 3. A control that sets *ReturnedAsynchronously ends with EndControlCall or EndTypeControlCall. */
typedef DWORD(WINAPI* PBEGIN_RESCALL_ROUTINE)(RESID Resource, DWORD ControlCode, PVOID InBuffer, DWORD InBufferSize,
                                              PVOID OutBuffer, DWORD OutBufferSize, LPDWORD BytesReturned,
                                              PRES_CTL_CTX context, PBOOL ReturnedAsynchronously);
typedef DWORD(WINAPI* PBEGIN_RESTYPECALL_ROUTINE)(LPCWSTR ResourceTypeName, DWORD ControlCode, PVOID InBuffer,
                                                  DWORD InBufferSize, PVOID OutBuffer, DWORD OutBufferSize,
                                                  LPDWORD BytesReturned, PRESTYPE_CTL_CTX context,
                                                  PBOOL ReturnedAsynchronously);

/* From version 4. */
typedef DWORD(WINAPI* PBEGIN_RESCALL_AS_USER_ROUTINE)(RESID Resource, HANDLE TokenHandle, DWORD ControlCode,
                                                      PVOID InBuffer, DWORD InBufferSize, PVOID OutBuffer,
                                                      DWORD OutBufferSize, LPDWORD BytesReturned, PRES_CTL_CTX context,
                                                      PBOOL ReturnedAsynchronously);
typedef DWORD(WINAPI* PBEGIN_RESTYPECALL_AS_USER_ROUTINE)(LPCWSTR ResourceTypeName, HANDLE TokenHandle,
                                                          DWORD ControlCode, PVOID InBuffer, DWORD InBufferSize,
                                                          PVOID OutBuffer, DWORD OutBufferSize, LPDWORD BytesReturned,
                                                          PRESTYPE_CTL_CTX context, PBOOL ReturnedAsynchronously);

typedef struct CLRES_V1_FUNCTIONS {
  POPEN_ROUTINE Open;
  PCLOSE_ROUTINE Close;
  PONLINE_ROUTINE Online;
  POFFLINE_ROUTINE Offline;
  PTERMINATE_ROUTINE Terminate;
  PLOOKS_ALIVE_ROUTINE LooksAlive;
  PIS_ALIVE_ROUTINE IsAlive;
  PARBITRATE_ROUTINE Arbitrate;
  PRELEASE_ROUTINE Release;
  PRESOURCE_CONTROL_ROUTINE ResourceControl;
  PRESOURCE_TYPE_CONTROL_ROUTINE ResourceTypeControl;
} CLRES_V1_FUNCTIONS, *PCLRES_V1_FUNCTIONS;

/* What the tables of versions 2 to 4 begin with. */
#define CLUSAPI_V2_ENTRY_POINTS    \
  POPEN_V2_ROUTINE Open;           \
  PCLOSE_ROUTINE Close;            \
  PONLINE_V2_ROUTINE Online;       \
  POFFLINE_V2_ROUTINE Offline;     \
  PTERMINATE_ROUTINE Terminate;    \
  PLOOKS_ALIVE_ROUTINE LooksAlive; \
  PIS_ALIVE_ROUTINE IsAlive;       \
  PARBITRATE_ROUTINE Arbitrate;    \
  PRELEASE_ROUTINE Release;

typedef struct CLRES_V2_FUNCTIONS {
  CLUSAPI_V2_ENTRY_POINTS
  PRESOURCE_CONTROL_ROUTINE ResourceControl;
  PRESOURCE_TYPE_CONTROL_ROUTINE ResourceTypeControl;
  PCANCEL_ROUTINE Cancel;
} CLRES_V2_FUNCTIONS, *PCLRES_V2_FUNCTIONS;

typedef struct CLRES_V3_FUNCTIONS {
  CLUSAPI_V2_ENTRY_POINTS
  PBEGIN_RESCALL_ROUTINE BeginResourceControl;
  PBEGIN_RESTYPECALL_ROUTINE BeginResourceTypeControl;
  PCANCEL_ROUTINE Cancel;
} CLRES_V3_FUNCTIONS, *PCLRES_V3_FUNCTIONS;

typedef struct CLRES_V4_FUNCTIONS {
  CLUSAPI_V2_ENTRY_POINTS
  PBEGIN_RESCALL_ROUTINE BeginResourceControl;
  PBEGIN_RESTYPECALL_ROUTINE BeginResourceTypeControl;
  PCANCEL_ROUTINE Cancel;
  PBEGIN_RESCALL_AS_USER_ROUTINE BeginResourceControlAsUser;
  PBEGIN_RESTYPECALL_AS_USER_ROUTINE BeginResourceTypeControlAsUser;
} CLRES_V4_FUNCTIONS, *PCLRES_V4_FUNCTIONS;

/* A DLL's table may end after the functions of its own version. */
typedef struct CLRES_FUNCTION_TABLE {
  DWORD TableSize; /* of the functions alone: CLRES_V1_FUNCTION_SIZE and so on */
  DWORD Version;   /* CLRES_VERSION_V1_00 and so on */
  CLUSAPI_EXTENSION union {
    CLRES_V1_FUNCTIONS V1Functions;
    CLRES_V2_FUNCTIONS V2Functions;
    CLRES_V3_FUNCTIONS V3Functions;
    CLRES_V4_FUNCTIONS V4Functions;
  };
} CLRES_FUNCTION_TABLE, *PCLRES_FUNCTION_TABLE;

#define CLRES_V1_FUNCTION_SIZE sizeof(CLRES_V1_FUNCTIONS)
#define CLRES_V2_FUNCTION_SIZE sizeof(CLRES_V2_FUNCTIONS)
#define CLRES_V3_FUNCTION_SIZE sizeof(CLRES_V3_FUNCTIONS)
#define CLRES_V4_FUNCTION_SIZE sizeof(CLRES_V4_FUNCTIONS)

/* Defines a table of version 1, of the functions <prefix>Open, <prefix>Close and so on. */
#define CLRES_V1_FUNCTION_TABLE(table, version, prefix, arbitrate, release, control, type_control)                 \
  CLRES_FUNCTION_TABLE table = {CLRES_V1_FUNCTION_SIZE,                                                            \
                                version,                                                                           \
                                {{prefix##Open, prefix##Close, prefix##Online, prefix##Offline, prefix##Terminate, \
                                  prefix##LooksAlive, prefix##IsAlive, arbitrate, release, control, type_control}}}

/* The next three fill a table of a later version, with <prefix>OpenV2, <prefix>OnlineV2 and <prefix>OfflineV2. */
#define CLUSAPI_SET_ENTRY_POINTS(table, functions, version, prefix, arbitrate, release, looks_alive, is_alive, cancel) \
  (table).TableSize = sizeof((table).functions);                                                                       \
  (table).Version = (version);                                                                                         \
  (table).functions.Open = prefix##OpenV2;                                                                             \
  (table).functions.Close = prefix##Close;                                                                             \
  (table).functions.Online = prefix##OnlineV2;                                                                         \
  (table).functions.Offline = prefix##OfflineV2;                                                                       \
  (table).functions.Terminate = prefix##Terminate;                                                                     \
  (table).functions.LooksAlive = (looks_alive);                                                                        \
  (table).functions.IsAlive = (is_alive);                                                                              \
  (table).functions.Arbitrate = (arbitrate);                                                                           \
  (table).functions.Release = (release);                                                                               \
  (table).functions.Cancel = (cancel)

#define CLRES_V2_FUNCTION_TABLE_SET(table, version, prefix, arbitrate, release, control, type_control, looks_alive, \
                                    is_alive, cancel)                                                               \
  CLUSAPI_SET_ENTRY_POINTS(table, V2Functions, version, prefix, arbitrate, release, looks_alive, is_alive, cancel); \
  (table).V2Functions.ResourceControl = (control);                                                                  \
  (table).V2Functions.ResourceTypeControl = (type_control);

#define CLRES_V3_FUNCTION_TABLE_SET(table, version, prefix, arbitrate, release, control, type_control, looks_alive, \
                                    is_alive, cancel)                                                               \
  CLUSAPI_SET_ENTRY_POINTS(table, V3Functions, version, prefix, arbitrate, release, looks_alive, is_alive, cancel); \
  (table).V3Functions.BeginResourceControl = (control);                                                             \
  (table).V3Functions.BeginResourceTypeControl = (type_control)

#define CLRES_V4_FUNCTION_TABLE_SET(table, version, prefix, arbitrate, release, control, type_control, looks_alive, \
                                    is_alive, cancel, control_as_user, type_control_as_user)                        \
  CLUSAPI_SET_ENTRY_POINTS(table, V4Functions, version, prefix, arbitrate, release, looks_alive, is_alive, cancel); \
  (table).V4Functions.BeginResourceControl = (control);                                                             \
  (table).V4Functions.BeginResourceTypeControl = (type_control);                                                    \
  (table).V4Functions.BeginResourceControlAsUser = (control_as_user);                                               \
  (table).V4Functions.BeginResourceTypeControlAsUser = (type_control_as_user)

/* A DLL exports one of these, as Startup or as StartupEx: see CLUSAPI_RESOURCE_EXPORT. */
typedef DWORD(WINAPI* PSTARTUP_ROUTINE)(LPCWSTR ResourceType, DWORD MinVersionSupported, DWORD MaxVersionSupported,
                                        PSET_RESOURCE_STATUS_ROUTINE SetResourceStatus, PLOG_EVENT_ROUTINE LogEvent,
                                        PCLRES_FUNCTION_TABLE* FunctionTable);
typedef DWORD(WINAPI* PSTARTUP_EX_ROUTINE)(LPCWSTR ResourceType, DWORD MinVersionSupported, DWORD MaxVersionSupported,
                                           PCLRES_CALLBACK_FUNCTION_TABLE MonitorCallbackFunctions,
                                           PCLRES_FUNCTION_TABLE* ResourceDllInterfaceFunctions);

#if defined(__cplusplus)
}
#endif

#endif /* CLUSAPI_RESOURCE_CONTRACT_H */

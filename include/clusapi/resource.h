/* Resources, resource types and cluster shared volumes. */
#ifndef CLUSAPI_RESOURCE_H
#define CLUSAPI_RESOURCE_H

#include "group.h"

#if defined(__cplusplus)
extern "C" {
#endif

/* ---- constants ------------------------------------------------------------------------------------------------ */

#define CLUSTER_RESOURCE_ENUM_ITEM_VERSION_1           1
#define CLUSTER_RESOURCE_ENUM_ITEM_VERSION             1
#define CLUSCTL_RESOURCE_STATE_CHANGE_REASON_VERSION_1 1
#define RESOURCE_FAILURE_INFO_VERSION_1                1

/* read-only property StatusInformation of a resource */
#define CLUSRES_STATUS_LOCKED_MODE                                  0x00000001
#define CLUSRES_STATUS_EMBEDDED_FAILURE                             0x00000002
#define CLUSRES_STATUS_FAILED_DUE_TO_INSUFFICIENT_CPU               0x00000004
#define CLUSRES_STATUS_FAILED_DUE_TO_INSUFFICIENT_MEMORY            0x00000008
#define CLUSRES_STATUS_FAILED_DUE_TO_INSUFFICIENT_GENERIC_RESOURCES 0x00000010
#define CLUSRES_STATUS_NETWORK_FAILURE                              0x00000020
#define CLUSRES_STATUS_UNMONITORED                                  0x00000040
#define CLUSRES_STATUS_OS_HEARTBEAT                                 0x00000080
#define CLUSRES_STATUS_APPLICATION_READY                            0x00000100
#define CLUSRES_STATUS_OFFLINE_NOT_LOCAL_DISK_OWNER                 0x00000200

/* OnlineClusterResourceEx */
#define CLUSAPI_RESOURCE_ONLINE_IGNORE_RESOURCE_STATUS         0x00000001
#define CLUSAPI_RESOURCE_ONLINE_DO_NOT_UPDATE_PERSISTENT_STATE 0x00000002
#define CLUSAPI_RESOURCE_ONLINE_NECESSARY_FOR_QUORUM           0x00000004
#define CLUSAPI_RESOURCE_ONLINE_BEST_POSSIBLE_NODE             0x00000008
#define CLUSAPI_RESOURCE_ONLINE_IGNORE_AFFINITY_RULE           0x00000020

/* OfflineClusterResourceEx */
#define CLUSAPI_RESOURCE_OFFLINE_IGNORE_RESOURCE_STATUS         0x00000001
#define CLUSAPI_RESOURCE_OFFLINE_FORCE_WITH_TERMINATION         0x00000002
#define CLUSAPI_RESOURCE_OFFLINE_DO_NOT_UPDATE_PERSISTENT_STATE 0x00000004

#define CLUSAPI_RESOURCE_OFFLINE_REASON_NONE            0x00000000
#define CLUSAPI_RESOURCE_OFFLINE_REASON_UNKNOWN         0x00000001
#define CLUSAPI_RESOURCE_OFFLINE_REASON_MOVING          0x00000002
#define CLUSAPI_RESOURCE_OFFLINE_REASON_USER_REQUESTED  0x00000004
#define CLUSAPI_RESOURCE_OFFLINE_REASON_BEING_DELETED   0x00000008
#define CLUSAPI_RESOURCE_OFFLINE_REASON_BEING_RESTARTED 0x00000010
#define CLUSAPI_RESOURCE_OFFLINE_REASON_PREEMPTED       0x00000020
#define CLUSAPI_RESOURCE_OFFLINE_REASON_SHUTTING_DOWN   0x00000040

/* ChangeClusterResourceGroupEx */
#define CLUSAPI_CHANGE_RESOURCE_GROUP_FORCE_MOVE_TO_CSV 0x00000001
#define CLUSAPI_VALID_CHANGE_RESOURCE_GROUP_FLAGS       0x00000001

/* ---- enumerations --------------------------------------------------------------------------------------------- */

/* -1 is an error, told by GetLastError. */
typedef enum CLUSTER_RESOURCE_STATE {
  ClusterResourceStateUnknown   = -1,
  ClusterResourceInherited      = 0,
  ClusterResourceInitializing   = 1,
  ClusterResourceOnline         = 2,
  ClusterResourceOffline        = 3,
  ClusterResourceFailed         = 4,
  ClusterResourcePending        = 128,
  ClusterResourceOnlinePending  = 129,
  ClusterResourceOfflinePending = 130
} CLUSTER_RESOURCE_STATE;

typedef enum CLUSTER_RESOURCE_CREATE_FLAGS {
  CLUSTER_RESOURCE_DEFAULT_MONITOR  = 0x00000000,
  CLUSTER_RESOURCE_SEPARATE_MONITOR = 0x00000001,
  CLUSTER_RESOURCE_VALID_FLAGS      = 0x00000001
} CLUSTER_RESOURCE_CREATE_FLAGS;

typedef enum CLUSTER_RESOURCE_RESTART_ACTION {
  ClusterResourceDontRestart        = 0,
  ClusterResourceRestartNoNotify    = 1,
  ClusterResourceRestartNotify      = 2,
  ClusterResourceRestartActionCount = 3
} CLUSTER_RESOURCE_RESTART_ACTION;

typedef enum CLUSTER_RESOURCE_EMBEDDED_FAILURE_ACTION {
  ClusterResourceEmbeddedFailureActionNone    = 0,
  ClusterResourceEmbeddedFailureActionLogOnly = 1,
  ClusterResourceEmbeddedFailureActionRecover = 2
} CLUSTER_RESOURCE_EMBEDDED_FAILURE_ACTION;

typedef enum CLUSTER_RESOURCE_CLASS {
  CLUS_RESCLASS_UNKNOWN = 0x00000000,
  CLUS_RESCLASS_STORAGE = 0x00000001,
  CLUS_RESCLASS_NETWORK = 0x00000002,
  CLUS_RESCLASS_USER    = 0x00008000
} CLUSTER_RESOURCE_CLASS;

CLUSAPI_EXTENSION typedef enum CLUS_RESSUBCLASS {
  CLUS_RESSUBCLASS_SHARED = 0x80000000
} CLUS_RESSUBCLASS;

CLUSAPI_EXTENSION typedef enum CLUS_RESSUBCLASS_STORAGE {
  CLUS_RESSUBCLASS_STORAGE_SHARED_BUS  = 0x80000000,
  CLUS_RESSUBCLASS_STORAGE_DISK        = 0x40000000,
  CLUS_RESSUBCLASS_STORAGE_REPLICATION = 0x10000000
} CLUS_RESSUBCLASS_STORAGE;

CLUSAPI_EXTENSION typedef enum CLUS_RESSUBCLASS_NETWORK {
  CLUS_RESSUBCLASS_NETWORK_INTERNET_PROTOCOL = 0x80000000
} CLUS_RESSUBCLASS_NETWORK;

typedef enum CLUS_CHARACTERISTICS {
  CLUS_CHAR_UNKNOWN                        = 0x00000000,
  CLUS_CHAR_QUORUM                         = 0x00000001,
  CLUS_CHAR_DELETE_REQUIRES_ALL_NODES      = 0x00000002,
  CLUS_CHAR_LOCAL_QUORUM                   = 0x00000004,
  CLUS_CHAR_LOCAL_QUORUM_DEBUG             = 0x00000008,
  CLUS_CHAR_REQUIRES_STATE_CHANGE_REASON   = 0x00000010,
  CLUS_CHAR_BROADCAST_DELETE               = 0x00000020,
  CLUS_CHAR_SINGLE_CLUSTER_INSTANCE        = 0x00000040,
  CLUS_CHAR_SINGLE_GROUP_INSTANCE          = 0x00000080,
  CLUS_CHAR_COEXIST_IN_SHARED_VOLUME_GROUP = 0x00000100,
  CLUS_CHAR_PLACEMENT_DATA                 = 0x00000200,
  CLUS_CHAR_MONITOR_DETACH                 = 0x00000400,
  CLUS_CHAR_MONITOR_REATTACH               = 0x00000800,
  CLUS_CHAR_OPERATION_CONTEXT              = 0x00001000,
  CLUS_CHAR_CLONES                         = 0x00002000,
  CLUS_CHAR_NOT_PREEMPTABLE                = 0x00004000,
  CLUS_CHAR_NOTIFY_NEW_OWNER               = 0x00008000,
  CLUS_CHAR_SUPPORTS_UNMONITORED_STATE     = 0x00010000,
  CLUS_CHAR_INFRASTRUCTURE                 = 0x00020000,
  CLUS_CHAR_VETO_DRAIN                     = 0x00040000,
  CLUS_CHAR_DRAIN_LOCAL_OFFLINE            = 0x00080000
} CLUS_CHARACTERISTICS;

typedef enum CLUS_FLAGS {
  CLUS_FLAG_CORE = 0x00000001
} CLUS_FLAGS;

/* What ClusterResourceOpenEnum lists: what it depends on, what depends on it, possible owners. */
typedef enum CLUSTER_RESOURCE_ENUM {
  CLUSTER_RESOURCE_ENUM_DEPENDS  = 0x00000001,
  CLUSTER_RESOURCE_ENUM_PROVIDES = 0x00000002,
  CLUSTER_RESOURCE_ENUM_NODES    = 0x00000004,
  CLUSTER_RESOURCE_ENUM_ALL      = 0x00000007
} CLUSTER_RESOURCE_ENUM;

typedef enum CLUSTER_RESOURCE_TYPE_ENUM {
  CLUSTER_RESOURCE_TYPE_ENUM_NODES     = 0x00000001,
  CLUSTER_RESOURCE_TYPE_ENUM_RESOURCES = 0x00000002,
  CLUSTER_RESOURCE_TYPE_ENUM_ALL       = 0x00000003
} CLUSTER_RESOURCE_TYPE_ENUM;

typedef enum CLUSTER_RESOURCE_STATE_CHANGE_REASON {
  eResourceStateChangeReasonUnknown    = 0,
  eResourceStateChangeReasonMove       = 1,
  eResourceStateChangeReasonFailover   = 2,
  eResourceStateChangeReasonFailedMove = 3,
  eResourceStateChangeReasonShutdown   = 4,
  eResourceStateChangeReasonRundown    = 5
} CLUSTER_RESOURCE_STATE_CHANGE_REASON;

typedef enum CLUSTER_SHARED_VOLUME_SNAPSHOT_STATE {
  ClusterSharedVolumeSnapshotStateUnknown = 0,
  ClusterSharedVolumePrepareForHWSnapshot = 1,
  ClusterSharedVolumeHWSnapshotCompleted  = 2,
  ClusterSharedVolumePrepareForFreeze     = 3
} CLUSTER_SHARED_VOLUME_SNAPSHOT_STATE, *PCLUSTER_SHARED_VOLUME_SNAPSHOT_STATE;

/* ---- structures ----------------------------------------------------------------------------------------------- */

/* An item of ClusterResourceEnumEx. Texts and property lists lie in the caller's buffer behind the structure. */
typedef struct _CLUSTER_RESOURCE_ENUM_ITEM {
  DWORD  dwVersion; /* CLUSTER_RESOURCE_ENUM_ITEM_VERSION */
  DWORD  cbId;
  LPWSTR lpszId;
  DWORD  cbName;
  LPWSTR lpszName;
  DWORD  cbOwnerGroupName;
  LPWSTR lpszOwnerGroupName;
  DWORD  cbOwnerGroupId;
  LPWSTR lpszOwnerGroupId;
  DWORD  cbProperties;
  PVOID  pProperties;   /* CLUSPROP_LIST */
  DWORD  cbRoProperties;
  PVOID  pRoProperties; /* CLUSPROP_LIST */
} CLUSTER_RESOURCE_ENUM_ITEM, *PCLUSTER_RESOURCE_ENUM_ITEM;

typedef struct RESOURCE_FAILURE_INFO {
  DWORD dwRestartAttemptsRemaining;
  DWORD dwRestartPeriodRemaining;
} RESOURCE_FAILURE_INFO, *PRESOURCE_FAILURE_INFO;

typedef struct RESOURCE_FAILURE_INFO_BUFFER {
  DWORD                 dwVersion; /* RESOURCE_FAILURE_INFO_VERSION_1 */
  RESOURCE_FAILURE_INFO Info;
} RESOURCE_FAILURE_INFO_BUFFER, *PRESOURCE_FAILURE_INFO_BUFFER;

typedef struct RESOURCE_TERMINAL_FAILURE_INFO_BUFFER {
  BOOL  isTerminalFailure;
  DWORD restartPeriodRemaining;
} RESOURCE_TERMINAL_FAILURE_INFO_BUFFER, *PRESOURCE_TERMINAL_FAILURE_INFO_BUFFER;

typedef struct _CLUSCTL_RESOURCE_STATE_CHANGE_REASON_STRUCT {
  DWORD                                dwSize;
  DWORD                                dwVersion; /* CLUSCTL_RESOURCE_STATE_CHANGE_REASON_VERSION_1 */
  CLUSTER_RESOURCE_STATE_CHANGE_REASON eReason;
} CLUSCTL_RESOURCE_STATE_CHANGE_REASON_STRUCT, *PCLUSCTL_RESOURCE_STATE_CHANGE_REASON_STRUCT;

typedef struct _CLUS_PROVIDER_STATE_CHANGE_INFO {
  DWORD                  dwSize;
  CLUSTER_RESOURCE_STATE resourceState;
  WCHAR                  szProviderId[1];
} CLUS_PROVIDER_STATE_CHANGE_INFO, *PCLUS_PROVIDER_STATE_CHANGE_INFO;

/* ---- resources ------------------------------------------------------------------------------------------------ */

#if !defined(_WIN32)
#pragma GCC visibility push(default)
#endif

/* Opens a resource by name or id.
 *   hCluster          stays open; in strict mode it must for as long as the handle is used.
 *   lpszResourceName  UTF-16 name in any case, or its id (a GUID, the name of its key in the registry). Not null.
 * Returns a handle to be closed with CloseClusterResource, or null; GetLastError:
 *   ERROR_RESOURCE_NOT_FOUND (5007)
 *   ERROR_INVALID_PARAMETER (null name), ERROR_INVALID_NAME (no UTF-16, or no terminator within 1,024 characters),
 *   ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE (the cluster was destroyed), ERROR_NOT_ENOUGH_MEMORY
 * The handle goes on when the resource takes another name. From any thread.
 * Source: Microsoft Learn, "OpenClusterResource function". Silent there: the codes, ids. */
HRESOURCE WINAPI OpenClusterResource(HCLUSTER hCluster, LPCWSTR lpszResourceName);
typedef HRESOURCE(WINAPI *PCLUSAPI_OPEN_CLUSTER_RESOURCE)(HCLUSTER hCluster, LPCWSTR lpszResourceName);

/* OpenClusterResource with an access to ask for.
 *   lpszResourceName   as there; not null, though the page calls it optional.
 *   dwDesiredAccess    any of GENERIC_READ, GENERIC_ALL (as OpenClusterResource) and MAXIMUM_ALLOWED.
 *   lpdwGrantedAccess  receives GENERIC_READ or GENERIC_ALL, no more than the cluster's handle has; unchanged on
 *                      failure; may be null.
 * Returns and errors as OpenClusterResource; ERROR_INVALID_PARAMETER for an access of 0 or with other bits.
 * Source: Microsoft Learn, "OpenClusterResourceEx function". Silent there: a null name, the error for 0. */
HRESOURCE WINAPI OpenClusterResourceEx(HCLUSTER hCluster, LPCWSTR lpszResourceName, DWORD dwDesiredAccess,
                                       DWORD *lpdwGrantedAccess);
typedef HRESOURCE(WINAPI *PCLUSAPI_OPEN_CLUSTER_RESOURCE_EX)(HCLUSTER hCluster, LPCWSTR lpszResourceName,
                                                             DWORD dwDesiredAccess, DWORD *lpdwGrantedAccess);

/* Closes a resource. Returns TRUE, or FALSE with ERROR_INVALID_HANDLE as the last error.
 * Source: Microsoft Learn, "CloseClusterResource function". */
BOOL WINAPI CloseClusterResource(HRESOURCE hResource);
typedef BOOL(WINAPI *PCLUSAPI_CLOSE_CLUSTER_RESOURCE)(HRESOURCE hResource);

/* A new handle of the cluster that a resource belongs to, with the access of the one it was opened with.
 * Returns a handle to be closed with CloseCluster, or null; GetLastError: ERROR_INVALID_HANDLE,
 * RPC_S_SERVER_UNAVAILABLE, ERROR_NOT_ENOUGH_MEMORY.
 * Source: Microsoft Learn, "GetClusterFromResource function". */
HCLUSTER WINAPI GetClusterFromResource(HRESOURCE hResource);
typedef HCLUSTER(WINAPI *PCLUSAPI_GET_CLUSTER_FROM_RESOURCE)(HRESOURCE hResource);

/* State of a resource, and where it is.
 *   lpszNodeName, lpcchNodeName    receive the name of the node that owns its group; as in GetClusterGroupState.
 *   lpszGroupName, lpcchGroupName  the same for its group.
 * Returns ClusterResourceOnline, Offline, Failed, OnlinePending or OfflinePending; or ClusterResourceStateUnknown (-1);
 * GetLastError: ERROR_MORE_DATA (both lengths are stored), ERROR_INVALID_PARAMETER (a buffer without a count),
 * ERROR_RESOURCE_NOT_AVAILABLE, ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE.
 * Source: Microsoft Learn, "GetClusterResourceState function". */
CLUSTER_RESOURCE_STATE WINAPI GetClusterResourceState(HRESOURCE hResource, LPWSTR lpszNodeName, LPDWORD lpcchNodeName,
                                                      LPWSTR lpszGroupName, LPDWORD lpcchGroupName);
typedef CLUSTER_RESOURCE_STATE(WINAPI *PCLUSAPI_GET_CLUSTER_RESOURCE_STATE)(HRESOURCE hResource, LPWSTR lpszNodeName,
    LPDWORD lpcchNodeName, LPWSTR lpszGroupName, LPDWORD lpcchGroupName);

/* Gives a resource another name: as SetClusterGroupName, unique among resources; ERROR_RESOURCE_NOT_AVAILABLE.
 * Source: Microsoft Learn, "SetClusterResourceName function". */
DWORD WINAPI SetClusterResourceName(HRESOURCE hResource, LPCWSTR lpszResourceName);
typedef DWORD(WINAPI *PCLUSAPI_SET_CLUSTER_RESOURCE_NAME)(HRESOURCE hResource, LPCWSTR lpszResourceName);
DWORD WINAPI SetClusterResourceNameEx(HRESOURCE hResource, LPCWSTR lpszResourceName, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_SET_CLUSTER_RESOURCE_NAME_EX)(HRESOURCE hResource, LPCWSTR lpszResourceName,
                                                             LPCWSTR lpszReason);

/* One more resource that a resource needs to be online.
 *   hDependsOn  in the same group.
 * Returns ERROR_SUCCESS, ERROR_DEPENDENCY_ALREADY_EXISTS (5003), ERROR_CIRCULAR_DEPENDENCY (1059: the resource itself,
 * or one that needs it), ERROR_DEPENDENCY_NOT_ALLOWED (5069: one of the two is the quorum resource),
 * ERROR_DEPENDENCY_TREE_TOO_COMPLEX (5929: a chain would have more than 100 resources),
 * ERROR_RESOURCE_ONLINE (5019: the resource is online and the other one is not), ERROR_INVALID_PARAMETER (another group or
 * cluster), ERROR_RESOURCE_NOT_AVAILABLE, ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (a handle for reading),
 * RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE. Ex: the reason goes to the log.
 * Source: Microsoft Learn, "AddClusterResourceDependency function", which contradicts itself on the last but one. */
DWORD WINAPI AddClusterResourceDependency(HRESOURCE hResource, HRESOURCE hDependsOn);
typedef DWORD(WINAPI *PCLUSAPI_ADD_CLUSTER_RESOURCE_DEPENDENCY)(HRESOURCE hResource, HRESOURCE hDependsOn);
DWORD WINAPI AddClusterResourceDependencyEx(HRESOURCE hResource, HRESOURCE hDependsOn, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_ADD_CLUSTER_RESOURCE_DEPENDENCY_EX)(HRESOURCE hResource, HRESOURCE hDependsOn,
                                                                   LPCWSTR lpszReason);

/* The way back. Returns as above, and ERROR_DEPENDENCY_NOT_FOUND (5002).
 * ERROR_RESOURCE_ONLINE (5019): hDependsOn is online and one of several alternatives, and the resource is online or pending.
 * Source: Microsoft Learn, "RemoveClusterResourceDependency function". */
DWORD WINAPI RemoveClusterResourceDependency(HRESOURCE hResource, HRESOURCE hDependsOn);
typedef DWORD(WINAPI *PCLUSAPI_REMOVE_CLUSTER_RESOURCE_DEPENDENCY)(HRESOURCE hResource, HRESOURCE hDependsOn);
DWORD WINAPI RemoveClusterResourceDependencyEx(HRESOURCE hResource, HRESOURCE hDependsOn, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_REMOVE_CLUSTER_RESOURCE_DEPENDENCY_EX)(HRESOURCE hResource, HRESOURCE hDependsOn,
                                                                      LPCWSTR lpszReason);

/* All that a resource needs, as an expression.
 *   lpszDependencyExpression  UTF-16: resources by id or name, in square brackets where a name has blanks, joined by
 *                             "and", alternatives by "or" in round brackets: "[IP 1] or [IP 2]", "([a] or [b]) and
 *                             [c]". Null or blank: it needs none any more. At most 32,767 characters.
 * Returns ERROR_SUCCESS, ERROR_INVALID_PARAMETER (no such expression; a resource of another group), and as
 * AddClusterResourceDependency.
 * Source: Microsoft Learn, "SetClusterResourceDependencyExpression function". Silent there: quoting, null. */
DWORD WINAPI SetClusterResourceDependencyExpression(HRESOURCE hResource, LPCWSTR lpszDependencyExpression);
typedef DWORD(WINAPI *PCLUSAPI_SET_CLUSTER_RESOURCE_DEPENDENCY_EXPRESSION)(HRESOURCE hResource,
    LPCWSTR lpszDependencyExpression);

/* That expression, over ids in square brackets; alternatives are always in round ones.
 *   lpszDependencyExpression   receives UTF-16 text with its terminator; null: only the length is stored, a success.
 *   lpcchDependencyExpression  characters. In: capacity with the terminator. Out: length without it. Not null.
 * Returns ERROR_SUCCESS, ERROR_MORE_DATA, ERROR_INVALID_PARAMETER, ERROR_RESOURCE_NOT_AVAILABLE, ERROR_INVALID_HANDLE,
 * RPC_S_SERVER_UNAVAILABLE.
 * Source: Microsoft Learn, "GetClusterResourceDependencyExpression function". Silent there: ids or names. */
DWORD WINAPI GetClusterResourceDependencyExpression(HRESOURCE hResource, LPWSTR lpszDependencyExpression,
                                                    LPDWORD lpcchDependencyExpression);
typedef DWORD(WINAPI *PCLUSAPI_GET_CLUSTER_RESOURCE_DEPENDENCY_EXPRESSION)(HRESOURCE hResource,
    LPWSTR lpszDependencyExpression, LPDWORD lpcchDependencyExpression);

/* Whether the first resource may be made to depend on the second: both in one group, not the other way round already, and
 * neither the quorum resource.
 * Returns TRUE or FALSE. FALSE with a last error: ERROR_INVALID_HANDLE, ERROR_INVALID_PARAMETER (two clusters),
 * ERROR_RESOURCE_NOT_AVAILABLE, RPC_S_SERVER_UNAVAILABLE; or the reason why it may not depend on it.
 * Source: Microsoft Learn, "CanResourceBeDependent function". */
BOOL WINAPI CanResourceBeDependent(HRESOURCE hResource, HRESOURCE hResourceDependent);
typedef BOOL(WINAPI *PCLUSAPI_CAN_RESOURCE_BE_DEPENDENT)(HRESOURCE hResource, HRESOURCE hResourceDependent);

/* The name that clients use: that of the nearest Network Name resource that a resource depends on.
 *   lpBuffer  receives UTF-16 text with its terminator.
 *   nSize     characters. In: capacity with the terminator. Out: length without it. Not null.
 * Returns TRUE, or FALSE; GetLastError: ERROR_DEPENDENCY_NOT_FOUND (5002: there is none), ERROR_MORE_DATA (also without
 * a buffer), ERROR_INVALID_PARAMETER, ERROR_RESOURCE_NOT_AVAILABLE, ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE.
 * Source: Microsoft Learn, "GetClusterResourceNetworkName function". */
BOOL WINAPI GetClusterResourceNetworkName(HRESOURCE hResource, LPWSTR lpBuffer, LPDWORD nSize);
typedef BOOL(WINAPI *PCLUSAPI_GET_CLUSTER_RESOURCE_NETWORK_NAME)(HRESOURCE hResource, LPWSTR lpBuffer, LPDWORD nSize);

/* What a resource has: CLUSTER_RESOURCE_ENUM, DEPENDS what it needs, PROVIDES what needs it, NODES where it may run
 * (all nodes unless it says otherwise). Lists as ClusterGroupOpenEnum and its family; ERROR_RESOURCE_NOT_AVAILABLE. A null
 * name in ClusterResourceEnum is a success: the length is stored.
 * Source: Microsoft Learn, "ClusterResourceOpenEnum function" and its neighbours. */
HRESENUM WINAPI ClusterResourceOpenEnum(HRESOURCE hResource, DWORD dwType);
typedef HRESENUM(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_OPEN_ENUM)(HRESOURCE hResource, DWORD dwType);
DWORD WINAPI ClusterResourceGetEnumCount(HRESENUM hResEnum);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_GET_ENUM_COUNT)(HRESENUM hResEnum);
DWORD WINAPI ClusterResourceEnum(HRESENUM hResEnum, DWORD dwIndex, LPDWORD lpdwType, LPWSTR lpszName,
                                 LPDWORD lpcchName);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_ENUM)(HRESENUM hResEnum, DWORD dwIndex, LPDWORD lpdwType,
                                                      LPWSTR lpszName, LPDWORD lpcchName);
DWORD WINAPI ClusterResourceCloseEnum(HRESENUM hResEnum);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_CLOSE_ENUM)(HRESENUM hResEnum);

/* One more node that a resource may run on.
 *   hResource, hNode  of one cluster, both opened for more than reading.
 * Returns ERROR_SUCCESS, ERROR_OBJECT_ALREADY_EXISTS (5010: it may run there; while nothing was taken from it that is
 * everywhere), ERROR_CLUSTER_NODE_NOT_FOUND (5042: evicted meanwhile), ERROR_RESOURCE_NOT_AVAILABLE,
 * ERROR_INVALID_PARAMETER (of two clusters), ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (a handle for reading),
 * RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE, or what the state folder says. Ex: the reason goes to the log. From
 * any thread.
 * Source: Microsoft Learn, "AddClusterResourceNode function"; MS-CMRP 3.1.4.2.24 for the codes. */
DWORD WINAPI AddClusterResourceNode(HRESOURCE hResource, HNODE hNode);
typedef DWORD(WINAPI *PCLUSAPI_ADD_CLUSTER_RESOURCE_NODE)(HRESOURCE hResource, HNODE hNode);
DWORD WINAPI AddClusterResourceNodeEx(HRESOURCE hResource, HNODE hNode, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_ADD_CLUSTER_RESOURCE_NODE_EX)(HRESOURCE hResource, HNODE hNode, LPCWSTR lpszReason);

/* The way back: a resource that may run everywhere gets a list of all other nodes. A node that is evicted leaves all
 * lists; what could run there only may run everywhere.
 * Returns as above; ERROR_CLUSTER_NODE_NOT_FOUND also where it may not run anyway; ERROR_INVALID_STATE (5023) where it
 * is online or on its way now, and for the last node of the list; ERROR_INVALID_OPERATION_ON_QUORUM (5068) of the
 * quorum resource.
 * Source: Microsoft Learn, "RemoveClusterResourceNode function"; MS-CMRP 3.1.4.2.25 for the codes. Silent there: the
 * last node. */
DWORD WINAPI RemoveClusterResourceNode(HRESOURCE hResource, HNODE hNode);
typedef DWORD(WINAPI *PCLUSAPI_REMOVE_CLUSTER_RESOURCE_NODE)(HRESOURCE hResource, HNODE hNode);
DWORD WINAPI RemoveClusterResourceNodeEx(HRESOURCE hResource, HNODE hNode, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_REMOVE_CLUSTER_RESOURCE_NODE_EX)(HRESOURCE hResource, HNODE hNode, LPCWSTR lpszReason);

/* What a resource type has: CLUSTER_RESOURCE_TYPE_ENUM, NODES where its resources may run, RESOURCES which there are.
 * The type by its name in any case. Lists as above; ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND (5078).
 * Source: Microsoft Learn, "ClusterResourceTypeOpenEnum function" and its neighbours. */
HRESTYPEENUM WINAPI ClusterResourceTypeOpenEnum(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName, DWORD dwType);
typedef HRESTYPEENUM(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_TYPE_OPEN_ENUM)(HCLUSTER hCluster,
    LPCWSTR lpszResourceTypeName, DWORD dwType);
DWORD WINAPI ClusterResourceTypeGetEnumCount(HRESTYPEENUM hResTypeEnum);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_TYPE_GET_ENUM_COUNT)(HRESTYPEENUM hResTypeEnum);
DWORD WINAPI ClusterResourceTypeEnum(HRESTYPEENUM hResTypeEnum, DWORD dwIndex, LPDWORD lpdwType, LPWSTR lpszName,
                                     LPDWORD lpcchName);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_TYPE_ENUM)(HRESTYPEENUM hResTypeEnum, DWORD dwIndex, LPDWORD lpdwType,
                                                           LPWSTR lpszName, LPDWORD lpcchName);
DWORD WINAPI ClusterResourceTypeCloseEnum(HRESTYPEENUM hResTypeEnum);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_TYPE_CLOSE_ENUM)(HRESTYPEENUM hResTypeEnum);

/* Makes a resource type. Nothing is loaded: what its resources do is simulated, also in a real cluster.
 *   lpszResourceTypeName      UTF-16, not null: 1 to 255 characters, no backslash, none that is not seen. It is the
 *                             name of the type's key and unique in the cluster in any case.
 *   lpszDisplayName           what people are shown; not null, may be empty. At most 1,024 characters.
 *   lpszResourceTypeDll       file that implements it on Windows; neither null nor empty. Kept and told.
 *   dwLooksAlivePollInterval  milliseconds between cheap checks, not 0: property LooksAlivePollInterval of the type.
 *   dwIsAlivePollInterval     milliseconds between thorough ones, not 0: property IsAlivePollInterval.
 * Returns ERROR_SUCCESS, ERROR_OBJECT_ALREADY_EXISTS (5010), ERROR_INVALID_NAME, ERROR_INVALID_PARAMETER,
 * ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (a handle for reading), RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE, or
 * what the state folder says. Ex: the reason goes to the log. From any thread.
 * Source: Microsoft Learn, "CreateClusterResourceType function"; MS-CMRP 3.1.4.2.27 for an existing name. */
DWORD WINAPI CreateClusterResourceType(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName, LPCWSTR lpszDisplayName,
                                       LPCWSTR lpszResourceTypeDll, DWORD dwLooksAlivePollInterval,
                                       DWORD dwIsAlivePollInterval);
typedef DWORD(WINAPI *PCLUSAPI_CREATE_CLUSTER_RESOURCE_TYPE)(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName,
                                                             LPCWSTR lpszDisplayName,
                                                             LPCWSTR lpszResourceTypeDll,
                                                             DWORD dwLooksAlivePollInterval,
                                                             DWORD dwIsAlivePollInterval);
DWORD WINAPI CreateClusterResourceTypeEx(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName, LPCWSTR lpszDisplayName,
                                         LPCWSTR lpszResourceTypeDll, DWORD dwLooksAlivePollInterval,
                                         DWORD dwIsAlivePollInterval, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_CREATE_CLUSTER_RESOURCE_TYPE_EX)(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName,
                                                                LPCWSTR lpszDisplayName, LPCWSTR lpszResourceTypeDll,
                                                                DWORD dwLooksAlivePollInterval,
                                                                DWORD dwIsAlivePollInterval, LPCWSTR lpszReason);

/* Deletes a resource type by its name in any case, with all that stands below its key. There may be no resource of it:
 * ERROR_DIR_NOT_EMPTY (145).
 * Returns ERROR_SUCCESS, ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND (5078), ERROR_DIR_NOT_EMPTY, and as above.
 * Source: Microsoft Learn, "DeleteClusterResourceType function"; MS-CMRP 3.1.4.2.28 for the code. */
DWORD WINAPI DeleteClusterResourceType(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName);
typedef DWORD(WINAPI *PCLUSAPI_DELETE_CLUSTER_RESOURCE_TYPE)(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName);
DWORD WINAPI DeleteClusterResourceTypeEx(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_DELETE_CLUSTER_RESOURCE_TYPE_EX)(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName,
                                                                LPCWSTR lpszReason);

/* Makes a resource in a group: offline, the last of it.
 *   lpszResourceName  UTF-16, 1 to 260 characters, none of them a control character; unique among resources in any case.
 *   lpszResourceType  name of its type in any case.
 *   dwFlags           CLUSTER_RESOURCE_DEFAULT_MONITOR, CLUSTER_RESOURCE_SEPARATE_MONITOR (kept as its property SeparateMonitor).
 * Returns a handle to be closed with CloseClusterResource, or null; GetLastError: ERROR_OBJECT_ALREADY_EXISTS (5010),
 * ERROR_CLUSTER_SINGLETON_RESOURCE, ERROR_CLUSTER_GROUP_SINGLETON_RESOURCE (5940, 5941: the cluster, or the group, has its one
 * resource of this type), ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND (5078), ERROR_GROUP_NOT_FOUND, ERROR_INVALID_NAME, ERROR_INVALID_PARAMETER (null, other
 * flags), ERROR_ACCESS_DENIED (a handle for reading), ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE.
 * Ex: the reason goes to the log.
 * Source: Microsoft Learn, "CreateClusterResource function". Silent there: the codes. */
HRESOURCE WINAPI CreateClusterResource(HGROUP hGroup, LPCWSTR lpszResourceName, LPCWSTR lpszResourceType,
                                       DWORD dwFlags);
typedef HRESOURCE(WINAPI *PCLUSAPI_CREATE_CLUSTER_RESOURCE)(HGROUP hGroup, LPCWSTR lpszResourceName,
                                                            LPCWSTR lpszResourceType, DWORD dwFlags);
HRESOURCE WINAPI CreateClusterResourceEx(HGROUP hGroup, LPCWSTR lpszResourceName, LPCWSTR lpszResourceType,
                                         DWORD dwFlags, LPCWSTR lpszReason);
typedef HRESOURCE(WINAPI *PCLUSAPI_CREATE_CLUSTER_RESOURCE_EX)(HGROUP hGroup, LPCWSTR lpszResourceName,
                                                               LPCWSTR lpszResourceType, DWORD dwFlags,
                                                               LPCWSTR lpszReason);

/* Deletes a resource that is offline or has failed. The handle stays open and has to be closed.
 * Returns ERROR_SUCCESS, ERROR_INVALID_STATE (5023: it is neither), ERROR_CORE_RESOURCE (5026),
 * ERROR_DEPENDENT_RESOURCE_EXISTS (5001: another one needs it), ERROR_RESOURCE_NOT_AVAILABLE, ERROR_ACCESS_DENIED (a handle for reading),
 * ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE. Ex: the reason goes to the log.
 * Source: Microsoft Learn, "DeleteClusterResource function". Silent there: all but the first two. */
DWORD WINAPI DeleteClusterResource(HRESOURCE hResource);
typedef DWORD(WINAPI *PCLUSAPI_DELETE_CLUSTER_RESOURCE)(HRESOURCE hResource);
DWORD WINAPI DeleteClusterResourceEx(HRESOURCE hResource, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_DELETE_CLUSTER_RESOURCE_EX)(HRESOURCE hResource, LPCWSTR lpszReason);

/* Brings a resource online, and first all that it needs; from now on they are wanted online.
 *   dwOnlineFlags  Ex: CLUSAPI_RESOURCE_ONLINE_DO_NOT_UPDATE_PERSISTENT_STATE (only until its node or the quorum is lost),
 *                  _BEST_POSSIBLE_NODE (the group goes there first), _IGNORE_AFFINITY_RULE, _IGNORE_RESOURCE_STATUS (else a
 *                  locked resource gives ERROR_CLUSTER_RESOURCE_LOCKED_STATUS, 5960); the others change nothing.
 *   lpInBuffer, cbInBufferSize  Ex: bytes, for a migration; not looked at. May be null with 0.
 * Returns ERROR_SUCCESS (it is online), ERROR_IO_PENDING (997), ERROR_RESOURCE_FAILED (5038: it has failed; its restart policy goes
 * on), ERROR_HOST_NODE_NOT_AVAILABLE (5005: no node is up that could have it), ERROR_SHARING_PAUSED (70: its node is paused), ERROR_NODE_CANT_HOST_RESOURCE (5071: as in OnlineClusterGroup), ERROR_DEPENDENCY_NOT_FOUND (5002: it lacks what its type cannot do without), ERROR_RESOURCE_NOT_AVAILABLE,
 * ERROR_NETWORK_NOT_AVAILABLE (5035: it is an address of another subnet),
 * ERROR_INVALID_PARAMETER (unknown flags, a size without a buffer), ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (a handle for
 * reading), RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE. Ex2: the reason goes to the log.
 * Source: Microsoft Learn, "OnlineClusterResource function", "OnlineClusterResourceEx function". Silent there: most codes. */
DWORD WINAPI OnlineClusterResource(HRESOURCE hResource);
typedef DWORD(WINAPI *PCLUSAPI_ONLINE_CLUSTER_RESOURCE)(HRESOURCE hResource);
DWORD WINAPI OnlineClusterResourceEx(HRESOURCE hResource, DWORD dwOnlineFlags, PBYTE lpInBuffer,
                                     DWORD cbInBufferSize);
DWORD WINAPI OnlineClusterResourceEx2(HRESOURCE hResource, DWORD dwOnlineFlags, PBYTE lpInBuffer,
                                      DWORD cbInBufferSize, LPCWSTR lpszReason);

/* Takes a resource offline, and first all that need it; from now on it is not wanted online. One that has failed is offline then.
 *   dwOfflineFlags  Ex: CLUSAPI_RESOURCE_OFFLINE_DO_NOT_UPDATE_PERSISTENT_STATE, _FORCE_WITH_TERMINATION (offline at
 *                   once), _IGNORE_RESOURCE_STATUS (as in OnlineClusterResourceEx); the others change nothing.
 * Returns ERROR_SUCCESS, ERROR_IO_PENDING (997), ERROR_INVALID_OPERATION_ON_QUORUM (5068: a quorum resource whose vote
 * is needed, or that of a real cluster),
 * ERROR_RESOURCE_NOT_AVAILABLE, ERROR_INVALID_PARAMETER, ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (a handle for reading),
 * RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE (5023: it is pending).
 * Source: Microsoft Learn, "OfflineClusterResource function", "OfflineClusterResourceEx function". */
DWORD WINAPI OfflineClusterResource(HRESOURCE hResource);
typedef DWORD(WINAPI *PCLUSAPI_OFFLINE_CLUSTER_RESOURCE)(HRESOURCE hResource);
DWORD WINAPI OfflineClusterResourceEx(HRESOURCE hResource, DWORD dwOfflineFlags, PBYTE lpInBuffer,
                                      DWORD cbInBufferSize);
DWORD WINAPI OfflineClusterResourceEx2(HRESOURCE hResource, DWORD dwOfflineFlags, PBYTE lpInBuffer,
                                       DWORD cbInBufferSize, LPCWSTR lpszReason);

/* Makes a resource fail, as if by itself: it is restarted, or its group fails over, as its properties say.
 * Returns ERROR_SUCCESS, ERROR_INVALID_STATE (5023: it is offline or has failed), ERROR_RESOURCE_NOT_AVAILABLE,
 * ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (a handle for reading), RPC_S_SERVER_UNAVAILABLE.
 * Source: Microsoft Learn, "FailClusterResource function". Silent there: the codes. */
DWORD WINAPI FailClusterResource(HRESOURCE hResource);
typedef DWORD(WINAPI *PCLUSAPI_FAIL_CLUSTER_RESOURCE)(HRESOURCE hResource);
DWORD WINAPI FailClusterResourceEx(HRESOURCE hResource, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_FAIL_CLUSTER_RESOURCE_EX)(HRESOURCE hResource, LPCWSTR lpszReason);

/* Takes a resource, with all that need it, offline, and online again unless its persistent state is offline.
 *   dwFlags  reserved and ignored.
 * Returns ERROR_SUCCESS, ERROR_IO_PENDING (997), ERROR_INVALID_STATE (5023: it is pending), ERROR_RESOURCE_FAILED (5038: it did not come online
 * again), ERROR_SHARING_PAUSED (70: it would not start there again), ERROR_RESOURCE_NOT_AVAILABLE, ERROR_INVALID_HANDLE,
 * ERROR_ACCESS_DENIED (a handle for reading), ERROR_CLUSTER_RESOURCE_LOCKED_STATUS (5960: it or a dependent is locked),
 * RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE.
 * Source: Microsoft Learn, "RestartClusterResource function"; MS-CMRP 3.1.4.2.142. Silent there: flags and codes. */
DWORD WINAPI RestartClusterResource(HRESOURCE hResource, DWORD dwFlags);
typedef DWORD(WINAPI *PCLUSAPI_RESTART_CLUSTER_RESOURCE)(HRESOURCE hResource, DWORD dwFlags);
DWORD WINAPI RestartClusterResourceEx(HRESOURCE hResource, DWORD dwFlags, LPCWSTR lpszReason);
/* The SDK's type lacks the reason: do not call the function through it. */
typedef DWORD(WINAPI *PCLUSAPI_RESTART_CLUSTER_RESOURCE_EX)(HRESOURCE hResource, DWORD dwFlags);

/* Hands a resource to another group, with all it needs and all that need it, on and on.
 *   hGroup  on the same node as its present one.
 *   Flags   Ex: CLUSAPI_CHANGE_RESOURCE_GROUP_FORCE_MOVE_TO_CSV allows the group of a shared volume, and no other
 *           (ERROR_CLUSTER_INVALID_REQUEST, 5048).
 * Returns ERROR_SUCCESS, ERROR_ALREADY_EXISTS (183: it is there already), ERROR_HOST_NODE_NOT_GROUP_OWNER (5016: the groups are on two nodes),
 * ERROR_RESOURCE_ONLINE (5019: they are on two nodes, and a resource that would move is running),
 * ERROR_CLUSTER_GROUP_MOVING (5908), ERROR_CORE_RESOURCE (5026), ERROR_RESOURCE_NOT_AVAILABLE, ERROR_GROUP_NOT_AVAILABLE,
 * ERROR_INVALID_PARAMETER (another cluster, other flags), ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (a handle for reading),
 * RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE. Ex2: the reason goes to the log.
 * Source: Microsoft Learn, "ChangeClusterResourceGroup function". Silent there: the codes. */
DWORD WINAPI ChangeClusterResourceGroup(HRESOURCE hResource, HGROUP hGroup);
typedef DWORD(WINAPI *PCLUSAPI_CHANGE_CLUSTER_RESOURCE_GROUP)(HRESOURCE hResource, HGROUP hGroup);
DWORD WINAPI ChangeClusterResourceGroupEx(HRESOURCE hResource, HGROUP hGroup, ULONGLONG Flags);
typedef DWORD(WINAPI *PCLUSAPI_CHANGE_CLUSTER_RESOURCE_GROUP_EX)(HRESOURCE hResource, HGROUP hGroup, ULONGLONG Flags);
DWORD WINAPI ChangeClusterResourceGroupEx2(HRESOURCE hResource, HGROUP hGroup, ULONGLONG Flags, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_CHANGE_CLUSTER_RESOURCE_GROUP_EX2)(HRESOURCE hResource, HGROUP hGroup, ULONGLONG Flags,
                                                                  LPCWSTR lpszReason);

/* ---- control codes -------------------------------------------------------------------------------------------- */

/* Sends a control code to a resource. What each code takes, does and answers with: docs/reference/control-codes.md.
 *   hHostNode         the node that is to execute it, of the same cluster, or null: its owner.
 *   dwControlCode     CLUSCTL_RESOURCE_*.
 *   lpInBuffer        what the code takes, nInBufferSize bytes; null with 0.
 *   lpOutBuffer       receives what it answers with; null with 0: only the size is told, and that is a success.
 *   nOutBufferSize    bytes.
 *   lpBytesReturned   receives how many bytes the answer has, also with ERROR_MORE_DATA; may be null.
 * Returns ERROR_SUCCESS; ERROR_MORE_DATA: the buffer is too small, and unchanged; ERROR_INVALID_FUNCTION (1): there is no such
 * code for this kind of object, or it is not supported; ERROR_INVALID_DATA (13): the property list is malformed, or a value
 * has not the format of its property or is out of its range; ERROR_INSUFFICIENT_BUFFER (122): the list is longer than
 * nInBufferSize; RPC_X_BAD_STUB_DATA (1783): a null list; ERROR_INVALID_PARAMETER: another null buffer with a size, a host of another
 * cluster, a property that is not known or not to be set; ERROR_ACCESS_DENIED: a code that changes something, through a handle for
 * reading, also of the host; ERROR_INVALID_HANDLE, ERROR_RESOURCE_NOT_AVAILABLE, RPC_S_SERVER_UNAVAILABLE.
 * ERROR_HOST_NODE_NOT_RESOURCE_OWNER (5015): another host; ERROR_RESOURCE_PROPERTIES_STORED (5024): private properties are
 * stored, and take effect when the resource comes online the next time.
 * The form with a reason logs it; the forms of a user do the same.
 * Source: Microsoft Learn, "ClusterResourceControl function". Silent there: most codes. */
DWORD WINAPI ClusterResourceControl(HRESOURCE hResource, HNODE hHostNode, DWORD dwControlCode, LPVOID lpInBuffer,
                                    DWORD cbInBufferSize, LPVOID lpOutBuffer, DWORD cbOutBufferSize,
                                    LPDWORD lpBytesReturned);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_CONTROL)(HRESOURCE hResource, HNODE hHostNode, DWORD dwControlCode,
                                                         LPVOID lpInBuffer, DWORD cbInBufferSize,
                                                         LPVOID lpOutBuffer, DWORD cbOutBufferSize,
                                                         LPDWORD lpBytesReturned);
DWORD WINAPI ClusterResourceControlAsUser(HRESOURCE hResource, HNODE hHostNode, DWORD dwControlCode,
                                          LPVOID lpInBuffer, DWORD cbInBufferSize, LPVOID lpOutBuffer,
                                          DWORD cbOutBufferSize, LPDWORD lpBytesReturned);
DWORD WINAPI ClusterResourceControlAsUserEx(HRESOURCE hResource, HNODE hHostNode, DWORD dwControlCode,
                                            LPVOID lpInBuffer, DWORD cbInBufferSize, LPVOID lpOutBuffer,
                                            DWORD cbOutBufferSize, LPDWORD lpBytesReturned, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_CONTROL_AS_USER_EX)(HRESOURCE hResource, HNODE hHostNode,
                                                                    DWORD dwControlCode, LPVOID lpInBuffer,
                                                                    DWORD cbInBufferSize, LPVOID lpOutBuffer,
                                                                    DWORD cbOutBufferSize, LPDWORD lpBytesReturned,
                                                                    LPCWSTR lpszReason);
DWORD WINAPI ClusterResourceControlEx(HRESOURCE hResource, HNODE hHostNode, DWORD dwControlCode, LPVOID lpInBuffer,
                                      DWORD cbInBufferSize, LPVOID lpOutBuffer, DWORD cbOutBufferSize,
                                      LPDWORD lpBytesReturned, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_CONTROL_EX)(HRESOURCE hResource, HNODE hHostNode, DWORD dwControlCode,
                                                            LPVOID lpInBuffer, DWORD cbInBufferSize, LPVOID lpOutBuffer,
                                                            DWORD cbOutBufferSize, LPDWORD lpBytesReturned,
                                                            LPCWSTR lpszReason);

/* Sends a control code to a resource type. What each code takes, does and answers with: docs/reference/control-codes.md.
 *   lpszResourceTypeName  its name in any case; UTF-16.
 *   hHostNode         the node that is to execute it, of the same cluster, or null: any.
 *   dwControlCode     CLUSCTL_RESOURCE_TYPE_*.
 *   lpInBuffer        what the code takes, nInBufferSize bytes; null with 0.
 *   lpOutBuffer       receives what it answers with; null with 0: only the size is told, and that is a success.
 *   nOutBufferSize    bytes.
 *   lpBytesReturned   receives how many bytes the answer has, also with ERROR_MORE_DATA; may be null.
 * Returns ERROR_SUCCESS; ERROR_MORE_DATA: the buffer is too small, and unchanged; ERROR_INVALID_FUNCTION (1): there is no such
 * code for this kind of object, or it is not supported; ERROR_INVALID_DATA (13): the property list is malformed, or a value
 * has not the format of its property or is out of its range; ERROR_INSUFFICIENT_BUFFER (122): the list is longer than
 * nInBufferSize; RPC_X_BAD_STUB_DATA (1783): a null list; ERROR_INVALID_PARAMETER: another null buffer with a size, a host of another
 * cluster, a property that is not known or not to be set; ERROR_ACCESS_DENIED: a code that changes something, through a handle for
 * reading, also of the host; ERROR_INVALID_HANDLE, ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND, RPC_S_SERVER_UNAVAILABLE.
 * The form with a reason logs it; the forms of a user do the same.
 * Source: Microsoft Learn, "ClusterResourceTypeControl function". Silent there: most codes. */
DWORD WINAPI ClusterResourceTypeControl(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName, HNODE hHostNode,
                                        DWORD dwControlCode, LPVOID lpInBuffer, DWORD nInBufferSize,
                                        LPVOID lpOutBuffer, DWORD nOutBufferSize, LPDWORD lpBytesReturned);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_TYPE_CONTROL)(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName,
                                                              HNODE hHostNode, DWORD dwControlCode,
                                                              LPVOID lpInBuffer, DWORD nInBufferSize,
                                                              LPVOID lpOutBuffer, DWORD nOutBufferSize,
                                                              LPDWORD lpBytesReturned);
DWORD WINAPI ClusterResourceTypeControlAsUser(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName, HNODE hHostNode,
                                              DWORD dwControlCode, LPVOID lpInBuffer, DWORD nInBufferSize,
                                              LPVOID lpOutBuffer, DWORD nOutBufferSize, LPDWORD lpBytesReturned);
DWORD WINAPI ClusterResourceTypeControlAsUserEx(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName, HNODE hHostNode,
                                                DWORD dwControlCode, LPVOID lpInBuffer, DWORD nInBufferSize,
                                                LPVOID lpOutBuffer, DWORD nOutBufferSize, LPDWORD lpBytesReturned,
                                                LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_TYPE_CONTROL_AS_USER_EX)(
    HCLUSTER hCluster, LPCWSTR lpszResourceTypeName, HNODE hHostNode, DWORD dwControlCode, LPVOID lpInBuffer,
    DWORD nInBufferSize, LPVOID lpOutBuffer, DWORD nOutBufferSize, LPDWORD lpBytesReturned, LPCWSTR lpszReason);
DWORD WINAPI ClusterResourceTypeControlEx(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName, HNODE hHostNode,
                                          DWORD dwControlCode, LPVOID lpInBuffer, DWORD nInBufferSize,
                                          LPVOID lpOutBuffer, DWORD nOutBufferSize, LPDWORD lpBytesReturned,
                                          LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_TYPE_CONTROL_EX)(HCLUSTER hCluster, LPCWSTR lpszResourceTypeName,
                                                                 HNODE hHostNode, DWORD dwControlCode,
                                                                 LPVOID lpInBuffer, DWORD nInBufferSize,
                                                                 LPVOID lpOutBuffer, DWORD nOutBufferSize,
                                                                 LPDWORD lpBytesReturned, LPCWSTR lpszReason);

/* ---- all resources, with properties ------------------------------------------------------------------------------ */

/* A list of all resources of the cluster as they are now, each with some of its common properties; later calls read what was
 * gathered here.
 *   lpszProperties    names of common properties, in any case: UTF-16 texts one behind the other, each with its
 *                     terminator, and one more at the end. Names that are none are passed over.
 *                     The one name "*" means all that can be set. Null with 0 bytes: none.
 *   cbProperties      bytes of it, all terminators included.
 *   lpszRoProperties, cbRoProperties  the same for a second list, in which "*" means all that cannot be set.
 *   dwFlags           0.
 * Returns a handle to be closed with ClusterResourceCloseEnumEx, or null; GetLastError: ERROR_INVALID_PARAMETER (flags, a null or
 * unterminated list, an odd count), ERROR_INVALID_NAME (no UTF-16), ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE,
 * ERROR_NOT_ENOUGH_MEMORY.
 * Source: Microsoft Learn, "ClusterResourceOpenEnumEx function". */
HRESENUMEX WINAPI ClusterResourceOpenEnumEx(HCLUSTER hCluster, LPCWSTR lpszProperties, DWORD cbProperties,
                                            LPCWSTR lpszRoProperties, DWORD cbRoProperties, DWORD dwFlags);
typedef HRESENUMEX(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_OPEN_ENUM_EX)(HCLUSTER hCluster, LPCWSTR lpszProperties,
    DWORD cbProperties, LPCWSTR lpszRoProperties, DWORD cbRoProperties, DWORD dwFlags);

/* How many items it has; 0 for what is no such list, with ERROR_INVALID_HANDLE as the last error. */
DWORD WINAPI ClusterResourceGetEnumCountEx(HRESENUMEX hResourceEnumEx);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_GET_ENUM_COUNT_EX)(HRESENUMEX hResourceEnumEx);

/* An item of such a list.
 *   dwIndex  from 0.
 *   pItem    receives the structure, and behind it all that it points to; sizes of texts are bytes with the terminator. A
 *            property list of which nothing was asked for is null.
 *   cbItem   bytes. In: capacity. Out: what the item takes, also with ERROR_MORE_DATA, which leaves the buffer unchanged.
 * Returns ERROR_SUCCESS, ERROR_MORE_DATA, ERROR_NO_MORE_ITEMS (259), ERROR_INVALID_PARAMETER (a null count), ERROR_INVALID_HANDLE.
 * Source: Microsoft Learn, "ClusterResourceEnumEx function". */
DWORD WINAPI ClusterResourceEnumEx(HRESENUMEX hResourceEnumEx, DWORD dwIndex, PCLUSTER_RESOURCE_ENUM_ITEM pItem,
                                   LPDWORD cbItem);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_ENUM_EX)(HRESENUMEX hResourceEnumEx, DWORD dwIndex,
                                                         PCLUSTER_RESOURCE_ENUM_ITEM pItem, LPDWORD cbItem);

/* Returns ERROR_SUCCESS or ERROR_INVALID_HANDLE. */
DWORD WINAPI ClusterResourceCloseEnumEx(HRESENUMEX hResourceEnumEx);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_RESOURCE_CLOSE_ENUM_EX)(HRESENUMEX hResourceEnumEx);

/* ---- shared volumes ------------------------------------------------------------------------------------------- */

/* Makes a disk of "Available Storage" a cluster shared volume: it goes on in a group of its own, of type
 * ClusGroupTypeSharedVolume, and its volume is C:\ClusterStorage\Volume<n> on every node. Such a disk is deleted, moved to another
 * group or needed by others only once it is none any more (ERROR_CLUSTER_USE_SHARED_VOLUMES_API, 5948).
 * Returns ERROR_SUCCESS, ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED, ERROR_RESOURCE_NOT_ONLINE, ERROR_RESOURCE_NOT_AVAILABLE,
 * ERROR_OBJECT_ALREADY_EXISTS (5010: it is one), ERROR_CLUSTER_RESTYPE_NOT_SUPPORTED (5079: it is no disk),
 * ERROR_DISK_NOT_CSV_CAPABLE (5964: it has no signature or GUID), ERROR_QUORUM_RESOURCE (5020),
 * ERROR_CLUSTER_INVALID_REQUEST (5048: it serves a role, is in maintenance or needs others),
 * ERROR_RESOURCE_NOT_IN_AVAILABLE_STORAGE (5965), ERROR_DEPENDENT_RESOURCE_EXISTS (5001) or RPC_S_SERVER_UNAVAILABLE.
 * Microsoft Learn: "AddResourceToClusterSharedVolumes function (clusapi.h)". */
DWORD WINAPI AddResourceToClusterSharedVolumes(HRESOURCE hResource);
typedef DWORD(WINAPI *PCLUSAPI_ADD_RESOURCE_TO_CLUSTER_SHARED_VOLUMES)(HRESOURCE hResource);

/* The way back: the disk goes to "Available Storage" and its group is no more. With another owner there it goes offline and comes
 * online again on that node.
 * Returns ERROR_SUCCESS, ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED, ERROR_RESOURCE_NOT_AVAILABLE,
 * ERROR_CLUSTER_INVALID_REQUEST (5048: it is no shared volume, or its group has other resources),
 * ERROR_CLUSTER_BACKUP_IN_PROGRESS (5949) or RPC_S_SERVER_UNAVAILABLE.
 * Microsoft Learn: "RemoveResourceFromClusterSharedVolumes function (clusapi.h)". */
DWORD WINAPI RemoveResourceFromClusterSharedVolumes(HRESOURCE hResource);
typedef DWORD(WINAPI *PCLUSAPI_REMOVE_RESOURCE_FROM_CLUSTER_SHARED_VOLUMES)(HRESOURCE hResource);

/* Whether a path lies on a shared volume of the local cluster: at or below C:\ClusterStorage\Volume<n>, or
 * \\?\Volume{...}. Whether there is a file is not looked at, as simulated disks have none. Without a local cluster nothing does.
 * Returns ERROR_SUCCESS, ERROR_INVALID_PARAMETER, ERROR_INVALID_NAME, or an error of the state folder as OpenCluster does.
 * Microsoft Learn: "IsFileOnClusterSharedVolume function (clusapi.h)". */
DWORD WINAPI IsFileOnClusterSharedVolume(LPCWSTR lpszPathName, PBOOL pbFileIsOnSharedVolume);
typedef DWORD(WINAPI *PCLUSAPI_IS_FILE_ON_CLUSTER_SHARED_VOLUME)(LPCWSTR lpszPathName, PBOOL pbFileIsOnSharedVolume);

/* Says how far a snapshot of a shared volume of the local cluster is. From ClusterSharedVolumePrepareForHWSnapshot or
 * ClusterSharedVolumePrepareForFreeze on the volume is in backup mode, until ClusterSharedVolumeHWSnapshotCompleted.
 *   guidSnapshotSet  names the snapshot; not looked at
 *   lpszVolumeName   a path as above
 * Returns ERROR_SUCCESS, ERROR_INVALID_PARAMETER (also another state), ERROR_INVALID_NAME, ERROR_NON_CSV_PATH (5950) or
 * EPT_S_NOT_REGISTERED (1753: there is no local cluster). Its page says that it returns a handle; its prototype does not.
 * Microsoft Learn: "ClusterSharedVolumeSetSnapshotState function (clusapi.h)". */
DWORD WINAPI ClusterSharedVolumeSetSnapshotState(GUID guidSnapshotSet, LPCWSTR lpszVolumeName,
                                                 CLUSTER_SHARED_VOLUME_SNAPSHOT_STATE state);
typedef DWORD(WINAPI *PCLUSAPI_SHARED_VOLUME_SET_SNAPSHOT_STATE)(GUID guidSnapshotSet, LPCWSTR lpszVolumeName,
    CLUSTER_SHARED_VOLUME_SNAPSHOT_STATE state);

#if !defined(_WIN32)
#pragma GCC visibility pop
#endif

#if defined(__cplusplus)
}
#endif

#endif /* CLUSAPI_RESOURCE_H */

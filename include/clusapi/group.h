/* Groups. */
#ifndef CLUSAPI_GROUP_H
#define CLUSAPI_GROUP_H

#include "node.h"

#if defined(__cplusplus)
extern "C" {
#endif

/* ---- constants ------------------------------------------------------------------------------------------------ */

#define CLUSTER_CREATE_GROUP_INFO_VERSION_1 1
#define CLUSTER_CREATE_GROUP_INFO_VERSION   1
#define CLUSTER_GROUP_ENUM_ITEM_VERSION_1   1
#define CLUSTER_GROUP_ENUM_ITEM_VERSION     1
#define GROUP_FAILURE_INFO_VERSION_1        1

/* read-only property StatusInformation of a group */
#define CLUSGRP_STATUS_LOCKED_MODE                          0x00000001
#define CLUSGRP_STATUS_PREEMPTED                            0x00000002
#define CLUSGRP_STATUS_WAITING_IN_QUEUE_FOR_MOVE            0x00000004
#define CLUSGRP_STATUS_PHYSICAL_RESOURCES_LACKING           0x00000008
#define CLUSGRP_STATUS_WAITING_TO_START                     0x00000010
#define CLUSGRP_STATUS_EMBEDDED_FAILURE                     0x00000020
#define CLUSGRP_STATUS_OFFLINE_DUE_TO_ANTIAFFINITY_CONFLICT 0x00000040
#define CLUSGRP_STATUS_NETWORK_FAILURE                      0x00000080
#define CLUSGRP_STATUS_UNMONITORED                          0x00000100
#define CLUSGRP_STATUS_OS_HEARTBEAT                         0x00000200
#define CLUSGRP_STATUS_APPLICATION_READY                    0x00000400
#define CLUSGRP_STATUS_OFFLINE_NOT_LOCAL_DISK_OWNER         0x00000800
#define CLUSGRP_STATUS_WAITING_FOR_DEPENDENCIES             0x00001000

/* OnlineClusterGroupEx */
#define CLUSAPI_GROUP_ONLINE_IGNORE_RESOURCE_STATUS 0x00000001
#define CLUSAPI_GROUP_ONLINE_SYNCHRONOUS            0x00000002
#define CLUSAPI_GROUP_ONLINE_BEST_POSSIBLE_NODE     0x00000004
#define CLUSAPI_GROUP_ONLINE_IGNORE_AFFINITY_RULE   0x00000008

/* OfflineClusterGroupEx */
#define CLUSAPI_GROUP_OFFLINE_IGNORE_RESOURCE_STATUS 0x00000001

/* MoveClusterGroupEx */
#define CLUSAPI_GROUP_MOVE_IGNORE_RESOURCE_STATUS         0x00000001
#define CLUSAPI_GROUP_MOVE_RETURN_TO_SOURCE_NODE_ON_ERROR 0x00000002
#define CLUSAPI_GROUP_MOVE_QUEUE_ENABLED                  0x00000004
#define CLUSAPI_GROUP_MOVE_HIGH_PRIORITY_START            0x00000008
#define CLUSAPI_GROUP_MOVE_FAILBACK                       0x00000010
#define CLUSAPI_GROUP_MOVE_IGNORE_AFFINITY_RULE           0x00000020

#define CLUS_GRP_MOVE_ALLOWED 0x00000000
#define CLUS_GRP_MOVE_LOCKED  0x00000001

/* ---- enumerations --------------------------------------------------------------------------------------------- */

/* -1 is an error, told by GetLastError. */
typedef enum CLUSTER_GROUP_STATE {
  ClusterGroupStateUnknown  = -1,
  ClusterGroupOnline        = 0,
  ClusterGroupOffline       = 1,
  ClusterGroupFailed        = 2,
  ClusterGroupPartialOnline = 3,
  ClusterGroupPending       = 4
} CLUSTER_GROUP_STATE;

typedef enum CLUSTER_GROUP_PRIORITY {
  PriorityDisabled = 0,
  PriorityLow      = 1000,
  PriorityMedium   = 2000,
  PriorityHigh     = 3000
} CLUSTER_GROUP_PRIORITY;

typedef enum CLUSTER_GROUP_AUTOFAILBACK_TYPE {
  ClusterGroupPreventFailback   = 0,
  ClusterGroupAllowFailback     = 1,
  ClusterGroupFailbackTypeCount = 2
} CLUSTER_GROUP_AUTOFAILBACK_TYPE;

typedef enum CLUSGROUP_TYPE {
  ClusGroupTypeCoreCluster              = 1,
  ClusGroupTypeAvailableStorage         = 2,
  ClusGroupTypeTemporary                = 3,
  ClusGroupTypeSharedVolume             = 4,
  ClusGroupTypeStoragePool              = 5,
  ClusGroupTypeFileServer               = 100,
  ClusGroupTypePrintServer              = 101,
  ClusGroupTypeDhcpServer               = 102,
  ClusGroupTypeDtc                      = 103,
  ClusGroupTypeMsmq                     = 104,
  ClusGroupTypeWins                     = 105,
  ClusGroupTypeStandAloneDfs            = 106,
  ClusGroupTypeGenericApplication       = 107,
  ClusGroupTypeGenericService           = 108,
  ClusGroupTypeGenericScript            = 109,
  ClusGroupTypeIScsiNameService         = 110,
  ClusGroupTypeVirtualMachine           = 111,
  ClusGroupTypeTsSessionBroker          = 112,
  ClusGroupTypeIScsiTarget              = 113,
  ClusGroupTypeScaleoutFileServer       = 114,
  ClusGroupTypeVMReplicaBroker          = 115,
  ClusGroupTypeTaskScheduler            = 116,
  ClusGroupTypeClusterUpdateAgent       = 117,
  ClusGroupTypeScaleoutCluster          = 118,
  ClusGroupTypeStorageReplica           = 119,
  ClusGroupTypeVMReplicaCoordinator     = 120,
  ClusGroupTypeCrossClusterOrchestrator = 121,
  ClusGroupTypeInfrastructureFileServer = 122,
  ClusGroupTypeCoreSddc                 = 123,
  ClusGroupTypeUnknown                  = 9999,
  ClusGroupTypeUserManager              = 124,
  ClusGroupTypeKeyValueStoreManager     = 125,
  ClusGroupTypeHcsVirtualMachine        = 126,
  ClusGroupTypeMetaVirtualMachine       = 127
} CLUSGROUP_TYPE;

/* What ClusterGroupOpenEnum lists: resources, preferred owners in order. */
typedef enum CLUSTER_GROUP_ENUM {
  CLUSTER_GROUP_ENUM_CONTAINS = 0x00000001,
  CLUSTER_GROUP_ENUM_NODES    = 0x00000002,
  CLUSTER_GROUP_ENUM_ALL      = 0x00000003
} CLUSTER_GROUP_ENUM;

typedef enum CLUS_GROUP_START_SETTING {
  CLUS_GROUP_START_ALWAYS  = 0x00000000,
  CLUS_GROUP_DO_NOT_START  = 0x00000001,
  CLUS_GROUP_START_ALLOWED = 0x00000002
} CLUS_GROUP_START_SETTING;

typedef enum GRP_PLACEMENT_OPTIONS {
  GRP_PLACEMENT_OPTIONS_MIN_VALUE             = 0x00000000,
  GRP_PLACEMENT_OPTIONS_DEFAULT               = 0x00000000,
  GRP_PLACEMENT_OPTIONS_DISABLE_AUTOBALANCING = 0x00000001,
  GRP_PLACEMENT_OPTIONS_ALL                   = 0x00000001
} GRP_PLACEMENT_OPTIONS;

typedef enum PLACEMENT_OPTIONS {
  PLACEMENT_OPTIONS_MIN_VALUE                                                   = 0x00000000,
  PLACEMENT_OPTIONS_DEFAULT_PLACEMENT_OPTIONS                                   = 0x00000000,
  PLACEMENT_OPTIONS_DISABLE_CSV_VM_DEPENDENCY                                   = 0x00000001,
  PLACEMENT_OPTIONS_CONSIDER_OFFLINE_VMS                                        = 0x00000002,
  PLACEMENT_OPTIONS_DONT_USE_MEMORY                                             = 0x00000004,
  PLACEMENT_OPTIONS_DONT_USE_CPU                                                = 0x00000008,
  PLACEMENT_OPTIONS_DONT_USE_LOCAL_TEMP_DISK                                    = 0x00000010,
  PLACEMENT_OPTIONS_DONT_RESUME_VMS_WITH_EXISTING_TEMP_DISK                     = 0x00000020,
  PLACEMENT_OPTIONS_SAVE_VMS_WITH_LOCAL_DISK_ON_DRAIN_OVERWRITE                 = 0x00000040,
  PLACEMENT_OPTIONS_DONT_RESUME_AVAILABILTY_SET_VMS_WITH_EXISTING_TEMP_DISK     = 0x00000080,
  PLACEMENT_OPTIONS_SAVE_AVAILABILTY_SET_VMS_WITH_LOCAL_DISK_ON_DRAIN_OVERWRITE = 0x00000100,
  PLACEMENT_OPTIONS_AVAILABILITY_SET_DOMAIN_AFFINITY                            = 0x00000200,
  PLACEMENT_OPTIONS_ALL                                                         = 0x000003FF
} PLACEMENT_OPTIONS;

/* ---- structures ----------------------------------------------------------------------------------------------- */

typedef struct _CLUSTER_CREATE_GROUP_INFO {
  DWORD          dwVersion; /* CLUSTER_CREATE_GROUP_INFO_VERSION */
  CLUSGROUP_TYPE groupType;
} CLUSTER_CREATE_GROUP_INFO, *PCLUSTER_CREATE_GROUP_INFO;

/* An item of ClusterGroupEnumEx. Texts and property lists lie in the caller's buffer behind the structure. */
typedef struct _CLUSTER_GROUP_ENUM_ITEM {
  DWORD               dwVersion; /* CLUSTER_GROUP_ENUM_ITEM_VERSION */
  DWORD               cbId;
  LPWSTR              lpszId;
  DWORD               cbName;
  LPWSTR              lpszName;
  CLUSTER_GROUP_STATE state;
  DWORD               cbOwnerNode;
  LPWSTR              lpszOwnerNode;
  DWORD               dwFlags;
  DWORD               cbProperties;
  PVOID               pProperties;   /* CLUSPROP_LIST */
  DWORD               cbRoProperties;
  PVOID               pRoProperties; /* CLUSPROP_LIST */
} CLUSTER_GROUP_ENUM_ITEM, *PCLUSTER_GROUP_ENUM_ITEM;

typedef struct GROUP_FAILURE_INFO {
  DWORD dwFailoverAttemptsRemaining;
  DWORD dwFailoverPeriodRemaining;
} GROUP_FAILURE_INFO, *PGROUP_FAILURE_INFO;

typedef struct GROUP_FAILURE_INFO_BUFFER {
  DWORD              dwVersion; /* GROUP_FAILURE_INFO_VERSION_1 */
  GROUP_FAILURE_INFO Info;
} GROUP_FAILURE_INFO_BUFFER, *PGROUP_FAILURE_INFO_BUFFER;

typedef struct _CLUSCTL_GROUP_GET_LAST_MOVE_TIME_OUTPUT {
  ULONGLONG  GetTickCount64;
  SYSTEMTIME GetSystemTime;
  DWORD      NodeId;
} CLUSCTL_GROUP_GET_LAST_MOVE_TIME_OUTPUT, *PCLUSCTL_GROUP_GET_LAST_MOVE_TIME_OUTPUT;

/* ---- groups --------------------------------------------------------------------------------------------------- */

#if !defined(_WIN32)
#pragma GCC visibility push(default)
#endif

/* Opens a group by name or id.
 *   hCluster       stays open; in strict mode it must for as long as the handle is used.
 *   lpszGroupName  UTF-16 name in any case, or its id (a GUID, the name of its key in the registry). Not null.
 * Returns a handle to be closed with CloseClusterGroup, or null; GetLastError:
 *   ERROR_GROUP_NOT_FOUND (5013)
 *   ERROR_INVALID_PARAMETER (null name), ERROR_INVALID_NAME (no UTF-16, or no terminator within 1,024 characters),
 *   ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE (the cluster was destroyed), ERROR_NOT_ENOUGH_MEMORY
 * The handle goes on when the group takes another name. From any thread.
 * Source: Microsoft Learn, "OpenClusterGroup function". Silent there: the codes, ids. */
HGROUP WINAPI OpenClusterGroup(HCLUSTER hCluster, LPCWSTR lpszGroupName);
typedef HGROUP(WINAPI *PCLUSAPI_OPEN_CLUSTER_GROUP)(HCLUSTER hCluster, LPCWSTR lpszGroupName);

/* OpenClusterGroup with an access to ask for.
 *   lpszGroupName      as there; not null, though the page calls it optional.
 *   dwDesiredAccess    any of GENERIC_READ, GENERIC_ALL (as OpenClusterGroup) and MAXIMUM_ALLOWED.
 *   lpdwGrantedAccess  receives GENERIC_READ or GENERIC_ALL, no more than the cluster's handle has; unchanged on
 *                      failure; may be null.
 * Returns and errors as OpenClusterGroup; ERROR_INVALID_PARAMETER for an access of 0 or with other bits.
 * Source: Microsoft Learn, "OpenClusterGroupEx function". Silent there: a null name, the error for 0. */
HGROUP WINAPI OpenClusterGroupEx(HCLUSTER hCluster, LPCWSTR lpszGroupName, DWORD dwDesiredAccess,
                                 DWORD *lpdwGrantedAccess);
typedef HGROUP(WINAPI *PCLUSAPI_OPEN_CLUSTER_GROUP_EX)(HCLUSTER hCluster, LPCWSTR lpszGroupName,
                                                       DWORD dwDesiredAccess, DWORD *lpdwGrantedAccess);

/* Closes a group. Returns TRUE, or FALSE with ERROR_INVALID_HANDLE as the last error.
 * Source: Microsoft Learn, "CloseClusterGroup function". */
BOOL WINAPI CloseClusterGroup(HGROUP hGroup);
typedef BOOL(WINAPI *PCLUSAPI_CLOSE_CLUSTER_GROUP)(HGROUP hGroup);

/* A new handle of the cluster that a group belongs to, with the access of the one it was opened with.
 * Returns a handle to be closed with CloseCluster, or null; GetLastError: ERROR_INVALID_HANDLE,
 * RPC_S_SERVER_UNAVAILABLE, ERROR_NOT_ENOUGH_MEMORY.
 * Source: Microsoft Learn, "GetClusterFromGroup function". */
HCLUSTER WINAPI GetClusterFromGroup(HGROUP hGroup);
typedef HCLUSTER(WINAPI *PCLUSAPI_GET_CLUSTER_FROM_GROUP)(HGROUP hGroup);

/* State of a group, and where it is.
 *   lpszNodeName   receives the name of the node that owns it, UTF-16 with its terminator; may be null.
 *   lpcchNodeName  characters, not bytes. In: capacity with the terminator. Out: length without it. May be null when
 *                  the buffer is.
 * Returns ClusterGroupFailed (a resource has failed), else Pending (one is on its way), else by the resources on which no
 * other depends: Online (all are), Offline (none is, or there are none) or PartialOnline; or ClusterGroupStateUnknown (-1);
 * GetLastError:
 *   ERROR_MORE_DATA (the length is stored, the buffer unchanged), ERROR_INVALID_PARAMETER (a buffer without a count),
 *   ERROR_GROUP_NOT_AVAILABLE (it is gone), ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE
 * Source: Microsoft Learn, "GetClusterGroupState function". Silent there: what a too small buffer gives. */
CLUSTER_GROUP_STATE WINAPI GetClusterGroupState(HGROUP hGroup, LPWSTR lpszNodeName, LPDWORD lpcchNodeName);
typedef CLUSTER_GROUP_STATE(WINAPI *PCLUSAPI_GET_CLUSTER_GROUP_STATE)(HGROUP hGroup, LPWSTR lpszNodeName,
    LPDWORD lpcchNodeName);

/* Gives a group another name.
 *   lpszGroupName  UTF-16, 1 to 260 characters that can be seen: no control, format or zero-width one; unique among
 *                  groups in any case.
 * Returns ERROR_SUCCESS, ERROR_ALREADY_EXISTS (183: another group is called so, or has this id), ERROR_INVALID_NAME,
 * ERROR_INVALID_PARAMETER (null), ERROR_GROUP_NOT_AVAILABLE, ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (a handle for
 * reading), RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE (5023: the cluster is still being created). Ex: the reason
 * goes to the log.
 * Source: Microsoft Learn, "SetClusterGroupName function". Silent there: the limits, the codes. */
DWORD WINAPI SetClusterGroupName(HGROUP hGroup, LPCWSTR lpszGroupName);
typedef DWORD(WINAPI *PCLUSAPI_SET_CLUSTER_GROUP_NAME)(HGROUP hGroup, LPCWSTR lpszGroupName);
DWORD WINAPI SetClusterGroupNameEx(HGROUP hGroup, LPCWSTR lpszGroupName, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_SET_CLUSTER_GROUP_NAME_EX)(HGROUP hGroup, LPCWSTR lpszGroupName, LPCWSTR lpszReason);

/* What a group has, as it is now.
 *   dwType  CLUSTER_GROUP_ENUM: CONTAINS its resources, NODES the nodes it prefers, the best first; at least one bit.
 * Returns a list to be closed with ClusterGroupCloseEnum, or null; GetLastError: ERROR_INVALID_PARAMETER (no
 * bits), ERROR_GROUP_NOT_AVAILABLE, ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE, ERROR_NOT_ENOUGH_MEMORY.
 * Source: Microsoft Learn, "ClusterGroupOpenEnum function". Silent there: whether it is a snapshot. */
HGROUPENUM WINAPI ClusterGroupOpenEnum(HGROUP hGroup, DWORD dwType);
typedef HGROUPENUM(WINAPI *PCLUSAPI_CLUSTER_GROUP_OPEN_ENUM)(HGROUP hGroup, DWORD dwType);

/* How many there are in the list; 0 with ERROR_INVALID_HANDLE as the last error.
 * Source: Microsoft Learn, "ClusterGroupGetEnumCount function". */
DWORD WINAPI ClusterGroupGetEnumCount(HGROUPENUM hGroupEnum);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_GROUP_GET_ENUM_COUNT)(HGROUPENUM hGroupEnum);

/* One of a list.
 *   dwIndex           from 0.
 *   lpdwType          receives its bit of CLUSTER_GROUP_ENUM; not null.
 *   lpszResourceName  receives its name, UTF-16 with its terminator; null: only the length is stored (ERROR_MORE_DATA).
 *   lpcchName         characters. In: capacity with the terminator. Out: length without it. Not null.
 * Returns ERROR_SUCCESS, ERROR_NO_MORE_ITEMS (behind the end), ERROR_MORE_DATA, ERROR_INVALID_PARAMETER,
 * ERROR_INVALID_HANDLE. From any thread.
 * Source: Microsoft Learn, "ClusterGroupEnum function". */
DWORD WINAPI ClusterGroupEnum(HGROUPENUM hGroupEnum, DWORD dwIndex, LPDWORD lpdwType, LPWSTR lpszResourceName,
                              LPDWORD lpcchName);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_GROUP_ENUM)(HGROUPENUM hGroupEnum, DWORD dwIndex, LPDWORD lpdwType,
                                                   LPWSTR lpszResourceName, LPDWORD lpcchName);

/* Closes a list. Returns ERROR_SUCCESS or ERROR_INVALID_HANDLE.
 * Source: Microsoft Learn, "ClusterGroupCloseEnum function". */
DWORD WINAPI ClusterGroupCloseEnum(HGROUPENUM hGroupEnum);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_GROUP_CLOSE_ENUM)(HGROUPENUM hGroupEnum);

/* The nodes that a group prefers, in place of those it preferred so far.
 *   NodeCount  of NodeList; 0: it prefers none any more.
 *   NodeList   handles of nodes of the group's cluster, the best first; they stay open. A repeated node keeps its first
 *              place. May be null with a count of 0.
 * Returns ERROR_SUCCESS, ERROR_INVALID_PARAMETER (a null list with a count, more than twice the cluster's nodes, a node
 * of another cluster), ERROR_CLUSTER_NODE_NOT_FOUND (5042: evicted meanwhile), ERROR_GROUP_NOT_AVAILABLE,
 * ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (a group opened for reading), RPC_S_SERVER_UNAVAILABLE,
 * ERROR_INVALID_STATE, or what the state folder says. Nothing moves for it. Ex: the reason goes to the log. From any
 * thread.
 * Source: Microsoft Learn, "SetClusterGroupNodeList function". Silent there: the codes, an empty list. */
DWORD WINAPI SetClusterGroupNodeList(HGROUP hGroup, DWORD NodeCount, HNODE NodeList[]);
typedef DWORD(WINAPI *PCLUSAPI_SET_CLUSTER_GROUP_NODE_LIST)(HGROUP hGroup, DWORD NodeCount, HNODE NodeList[]);
DWORD WINAPI SetClusterGroupNodeListEx(HGROUP hGroup, DWORD NodeCount, HNODE NodeList[], LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_SET_CLUSTER_GROUP_NODE_LIST_EX)(HGROUP hGroup, DWORD NodeCount, HNODE NodeList[],
                                                               LPCWSTR lpszReason);

/* Makes a group: offline and without resources. It is on the node by whose name or address the cluster was opened; else
 * on this computer's node, or the first that is up.
 *   lpszGroupName  UTF-16, 1 to 260 characters, none of them a control character; unique among groups in any case.
 *   pGroupInfo     Ex: its type; dwVersion is CLUSTER_CREATE_GROUP_INFO_VERSION. Null: ClusGroupTypeUnknown.
 * Returns a handle to be closed with CloseClusterGroup, or null; GetLastError: ERROR_OBJECT_ALREADY_EXISTS (5010),
 * ERROR_INVALID_NAME, ERROR_INVALID_PARAMETER (null name, another version), ERROR_ACCESS_DENIED (a handle for reading),
 * ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE (5023: the cluster is still being created).
 * Source: Microsoft Learn, "CreateClusterGroup function", "CreateClusterGroupEx function". Silent there: a name that is taken. */
HGROUP WINAPI CreateClusterGroup(HCLUSTER hCluster, LPCWSTR lpszGroupName);
typedef HGROUP(WINAPI *PCLUSAPI_CREATE_CLUSTER_GROUP)(HCLUSTER hCluster, LPCWSTR lpszGroupName);
HGROUP WINAPI CreateClusterGroupEx(HCLUSTER hCluster, LPCWSTR lpszGroupName, PCLUSTER_CREATE_GROUP_INFO pGroupInfo);
typedef HGROUP(WINAPI *PCLUSAPI_CREATE_CLUSTER_GROUPEX)(HCLUSTER hCluster, LPCWSTR lpszGroupName,
                                                        PCLUSTER_CREATE_GROUP_INFO pGroupInfo);

/* Deletes a group that has no resources. The handle stays open and has to be closed.
 * Returns ERROR_SUCCESS, ERROR_DIR_NOT_EMPTY (145: it has resources), ERROR_CORE_RESOURCE (5026: Cluster Group, Available
 * Storage), ERROR_GROUP_NOT_AVAILABLE, ERROR_ACCESS_DENIED (a handle for reading), ERROR_INVALID_HANDLE,
 * RPC_S_SERVER_UNAVAILABLE. Ex: the reason goes to the log.
 * Source: Microsoft Learn, "DeleteClusterGroup function". Silent there: the codes. */
DWORD WINAPI DeleteClusterGroup(HGROUP hGroup);
typedef DWORD(WINAPI *PCLUSAPI_DELETE_CLUSTER_GROUP)(HGROUP hGroup);
DWORD WINAPI DeleteClusterGroupEx(HGROUP hGroup, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_DELETE_CLUSTER_GROUP_EX)(HGROUP hGroup, LPCWSTR lpszReason);

/* Deletes a group with its resources, online or not. Returns as DeleteClusterGroup, but for 145; ERROR_QUORUM_RESOURCE
 * (5020): it has the quorum resource.
 * Source: Microsoft Learn, "DestroyClusterGroup function". */
DWORD WINAPI DestroyClusterGroup(HGROUP hGroup);
typedef DWORD(WINAPI *PCLUSAPI_DESTROY_CLUSTER_GROUP)(HGROUP hGroup);
DWORD WINAPI DestroyClusterGroupEx(HGROUP hGroup, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_DESTROY_CLUSTER_GROUP_EX)(HGROUP hGroup, LPCWSTR lpszReason);

/* Brings all resources of a group online, in the order of what they need; from now on they are wanted online.
 *   hDestinationNode  where the group goes first; null: it stays where it is, if it can run there.
 *   dwOnlineFlags     Ex: CLUSAPI_GROUP_ONLINE_BEST_POSSIBLE_NODE, _SYNCHRONOUS (returns when it is online, has failed, or
 *                     waits for another group),
 *                     _IGNORE_AFFINITY_RULE, _IGNORE_RESOURCE_STATUS (also with a locked resource, or LockedFromMoving).
 *   lpInBuffer, cbInBufferSize  Ex: bytes, for a migration; not looked at. May be null with 0.
 * Returns ERROR_SUCCESS (all are online, or there are none), ERROR_IO_PENDING (997: it goes on; also while it waits for another
 * group), ERROR_RESOURCE_FAILED (5038: one has failed; its restart policy goes on), ERROR_HOST_NODE_NOT_AVAILABLE (5005: the node,
 * or every one, is down), ERROR_SHARING_PAUSED (70: the node is paused), ERROR_HOST_NODE_NOT_GROUP_OWNER (5016: a resource may not
 * run on the destination), ERROR_NODE_CANT_HOST_RESOURCE (5071: a rule keeps the group from it; without a destination: from
 * every node), ERROR_HOST_NODE_NOT_RESOURCE_OWNER (5015: all possible owners are down or paused),
 * ERROR_CLUSTER_RESOURCE_PROVIDER_FAILED (5942: something that a resource needs has failed),
 * ERROR_SPECIAL_GROUP (1372: the group of a shared volume),
 * ERROR_CLUSTER_GROUP_MOVING (5908), ERROR_DEPENDENCY_NOT_FOUND (5002: a resource lacks what its type cannot do without),
 * ERROR_CLUSTER_NODE_NOT_FOUND, ERROR_GROUP_NOT_AVAILABLE, ERROR_INVALID_PARAMETER (unknown flags, a node of another cluster, a size
 * without a buffer), ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (a handle for reading, also of the node),
 * RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE. Ex2: the reason goes to the log.
 * Source: Microsoft Learn, "OnlineClusterGroup function", "OnlineClusterGroupEx function". Silent there: most codes. */
DWORD WINAPI OnlineClusterGroup(HGROUP hGroup, HNODE hDestinationNode);
typedef DWORD(WINAPI *PCLUSAPI_ONLINE_CLUSTER_GROUP)(HGROUP hGroup, HNODE hDestinationNode);
DWORD WINAPI OnlineClusterGroupEx(HGROUP hGroup, HNODE hDestinationNode, DWORD dwOnlineFlags, PBYTE lpInBuffer,
                                  DWORD cbInBufferSize);
DWORD WINAPI OnlineClusterGroupEx2(HGROUP hGroup, HNODE hDestinationNode, DWORD dwOnlineFlags, PBYTE lpInBuffer,
                                   DWORD cbInBufferSize, LPCWSTR lpszReason);

/* Takes all resources of a group offline, those that need others first; from now on none is wanted online. The
 * quorum resource is left out.
 *   dwOfflineFlags  Ex: CLUSAPI_GROUP_OFFLINE_IGNORE_RESOURCE_STATUS (else a locked resource gives
 *                   ERROR_CLUSTER_RESOURCE_LOCKED_STATUS, 5960). The buffer as in OnlineClusterGroupEx.
 * Returns ERROR_SUCCESS, ERROR_IO_PENDING (997), ERROR_GROUP_NOT_AVAILABLE, ERROR_INVALID_PARAMETER, ERROR_INVALID_HANDLE,
 * ERROR_ACCESS_DENIED (a handle for reading), RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE.
 * Source: Microsoft Learn, "OfflineClusterGroup function", "OfflineClusterGroupEx function". */
DWORD WINAPI OfflineClusterGroup(HGROUP hGroup);
typedef DWORD(WINAPI *PCLUSAPI_OFFLINE_CLUSTER_GROUP)(HGROUP hGroup);
DWORD WINAPI OfflineClusterGroupEx(HGROUP hGroup, DWORD dwOfflineFlags, PBYTE lpInBuffer, DWORD cbInBufferSize);
DWORD WINAPI OfflineClusterGroupEx2(HGROUP hGroup, DWORD dwOfflineFlags, PBYTE lpInBuffer, DWORD cbInBufferSize,
                                    LPCWSTR lpszReason);

/* Moves a group: its resources go offline, another node owns it, and those that were wanted come online there. With Ex
 * and Ex2 each resource takes its PersistentState there.
 *   hDestinationNode  null: the best node but the present one.
 *   dwMoveFlags       Ex: CLUSAPI_GROUP_MOVE_IGNORE_RESOURCE_STATUS (also with a locked resource, or LockedFromMoving),
 *                     _RETURN_TO_SOURCE_NODE_ON_ERROR (it goes back if a resource fails there), _IGNORE_AFFINITY_RULE;
 *                     _QUEUE_ENABLED (the move waits until no resource is pending or locked, and StatusInformation says so; without
 *                     it a pending resource gives ERROR_INVALID_STATE, 5023);
 *                     _HIGH_PRIORITY_START and _FAILBACK change nothing.
 *   lpInBuffer, cbInBufferSize  Ex: a property list, or null with 0. The DWORD "Virtual Machine" with the value 4 asks for a
 *                     live migration. If that fails, the call returns ERROR_IO_PENDING and the group keeps running on its node.
 * Returns ERROR_SUCCESS (the node owns it; what came of its resources there is not told), ERROR_IO_PENDING (997: resources are
 * going offline), ERROR_HOST_NODE_NOT_AVAILABLE (5005: the node is down; without one: none takes it),
 * ERROR_SHARING_PAUSED (70), ERROR_CLUSTER_AFFINITY_CONFLICT (5971), ERROR_CLUSTER_GROUP_MOVING (5908),
 * ERROR_CLUSTER_RESOURCE_LOCKED_STATUS (5960), and the rest of OnlineClusterGroup.
 * Source: Microsoft Learn, "MoveClusterGroup function", "MoveClusterGroupEx function". Silent there: most codes. */
DWORD WINAPI MoveClusterGroup(HGROUP hGroup, HNODE hDestinationNode);
typedef DWORD(WINAPI *PCLUSAPI_MOVE_CLUSTER_GROUP)(HGROUP hGroup, HNODE hDestinationNode);
DWORD WINAPI MoveClusterGroupEx(HGROUP hGroup, HNODE hDestinationNode, DWORD dwMoveFlags, PBYTE lpInBuffer,
                                DWORD cbInBufferSize);
DWORD WINAPI MoveClusterGroupEx2(HGROUP hGroup, HNODE hDestinationNode, DWORD dwMoveFlags, PBYTE lpInBuffer,
                                 DWORD cbInBufferSize, LPCWSTR lpszReason);

/* A group that is about to move stays where it is, and each resource takes its PersistentState.
 *   dwCancelFlags_RESERVED  0.
 * Returns ERROR_SUCCESS, ERROR_IO_PENDING (997: resources are coming online again),
 * ERROR_INVALID_PARAMETER (flags), ERROR_GROUP_NOT_AVAILABLE, ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (a handle for reading),
 * RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE (5023: there is nothing to cancel).
 * Source: Microsoft Learn, "CancelClusterGroupOperation function". */
DWORD WINAPI CancelClusterGroupOperation(HGROUP hGroup, DWORD dwCancelFlags_RESERVED);

/* ---- control codes -------------------------------------------------------------------------------------------- */

/* Sends a control code to a group. What each code takes, does and answers with: docs/reference/control-codes.md.
 *   hHostNode         the node that is to execute it, of the same cluster, or null: its owner.
 *   dwControlCode     CLUSCTL_GROUP_*.
 *   lpInBuffer        what the code takes, nInBufferSize bytes; null with 0.
 *   lpOutBuffer       receives what it answers with; null with 0: only the size is told, and that is a success.
 *   nOutBufferSize    bytes.
 *   lpBytesReturned   receives how many bytes the answer has, also with ERROR_MORE_DATA; may be null.
 * Returns ERROR_SUCCESS; ERROR_MORE_DATA: the buffer is too small, and unchanged; ERROR_INVALID_FUNCTION (1): there is no such
 * code for this kind of object, or it is not supported; ERROR_INVALID_DATA (13): the property list is malformed, or a value
 * has not the format of its property or is out of its range; ERROR_INSUFFICIENT_BUFFER (122): the list is longer than
 * nInBufferSize; RPC_X_BAD_STUB_DATA (1783): a null list; ERROR_INVALID_PARAMETER: another null buffer with a size, a host of another
 * cluster, a property that is not known or not to be set; ERROR_ACCESS_DENIED: a code that changes something, through a handle for
 * reading, also of the host; ERROR_INVALID_HANDLE, ERROR_GROUP_NOT_AVAILABLE, RPC_S_SERVER_UNAVAILABLE.
 * The form with a reason logs it.
 * Source: Microsoft Learn, "ClusterGroupControl function". Silent there: most codes. */
DWORD WINAPI ClusterGroupControl(HGROUP hGroup, HNODE hHostNode, DWORD dwControlCode, LPVOID lpInBuffer,
                                 DWORD nInBufferSize, LPVOID lpOutBuffer, DWORD nOutBufferSize,
                                 LPDWORD lpBytesReturned);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_GROUP_CONTROL)(HGROUP hGroup, HNODE hHostNode, DWORD dwControlCode,
                                                      LPVOID lpInBuffer, DWORD nInBufferSize,
                                                      LPVOID lpOutBuffer, DWORD nOutBufferSize,
                                                      LPDWORD lpBytesReturned);
DWORD WINAPI ClusterGroupControlEx(HGROUP hGroup, HNODE hHostNode, DWORD dwControlCode, LPVOID lpInBuffer,
                                   DWORD nInBufferSize, LPVOID lpOutBuffer, DWORD nOutBufferSize,
                                   LPDWORD lpBytesReturned, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_GROUP_CONTROL_EX)(HGROUP hGroup, HNODE hHostNode, DWORD dwControlCode,
                                                         LPVOID lpInBuffer, DWORD nInBufferSize, LPVOID lpOutBuffer,
                                                         DWORD nOutBufferSize, LPDWORD lpBytesReturned,
                                                         LPCWSTR lpszReason);

/* ---- all groups, with properties ------------------------------------------------------------------------------ */

/* A list of all groups of the cluster as they are now, each with some of its common properties; later calls read what was
 * gathered here.
 *   lpszProperties    names of common properties, in any case: UTF-16 texts one behind the other, each with its
 *                     terminator, and one more at the end. A name that is none gives ERROR_INVALID_PARAMETER.
 *                     The one name "*" means all that can be set. Null with 0 bytes: none.
 *   cbProperties      bytes of it, all terminators included.
 *   lpszRoProperties, cbRoProperties  the same for a second list, in which "*" means all that cannot be set.
 *   dwFlags           0.
 * Returns a handle to be closed with ClusterGroupCloseEnumEx, or null; GetLastError: ERROR_INVALID_PARAMETER (flags, a null or
 * unterminated list, an odd count), ERROR_INVALID_NAME (no UTF-16), ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE,
 * ERROR_NOT_ENOUGH_MEMORY.
 * Source: Microsoft Learn, "ClusterGroupOpenEnumEx function". */
HGROUPENUMEX WINAPI ClusterGroupOpenEnumEx(HCLUSTER hCluster, LPCWSTR lpszProperties, DWORD cbProperties,
                                           LPCWSTR lpszRoProperties, DWORD cbRoProperties, DWORD dwFlags);
typedef HGROUPENUMEX(WINAPI *PCLUSAPI_CLUSTER_GROUP_OPEN_ENUM_EX)(HCLUSTER hCluster, LPCWSTR lpszProperties,
    DWORD cbProperties, LPCWSTR lpszRoProperties, DWORD cbRoProperties, DWORD dwFlags);

/* How many items it has; 0 for what is no such list, with ERROR_INVALID_HANDLE as the last error. */
DWORD WINAPI ClusterGroupGetEnumCountEx(HGROUPENUMEX hGroupEnumEx);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_GROUP_GET_ENUM_COUNT_EX)(HGROUPENUMEX hGroupEnumEx);

/* An item of such a list.
 *   dwIndex  from 0.
 *   pItem    receives the structure, and behind it all that it points to; sizes of texts are bytes with the terminator. A
 *            property list of which nothing was asked for is null.
 *   cbItem   bytes. In: capacity. Out: what the item takes, also with ERROR_MORE_DATA, which leaves the buffer unchanged.
 * Returns ERROR_SUCCESS, ERROR_MORE_DATA, ERROR_NO_MORE_ITEMS (259), ERROR_INVALID_PARAMETER (a null count), ERROR_INVALID_HANDLE.
 * Source: Microsoft Learn, "ClusterGroupEnumEx function". */
DWORD WINAPI ClusterGroupEnumEx(HGROUPENUMEX hGroupEnumEx, DWORD dwIndex, PCLUSTER_GROUP_ENUM_ITEM pItem,
                                LPDWORD cbItem);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_GROUP_ENUM_EX)(HGROUPENUMEX hGroupEnumEx, DWORD dwIndex,
                                                      PCLUSTER_GROUP_ENUM_ITEM pItem, LPDWORD cbItem);

/* Returns ERROR_SUCCESS or ERROR_INVALID_HANDLE. */
DWORD WINAPI ClusterGroupCloseEnumEx(HGROUPENUMEX hGroupEnumEx);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_GROUP_CLOSE_ENUM_EX)(HGROUPENUMEX hGroupEnumEx);

#if !defined(_WIN32)
#pragma GCC visibility pop
#endif

#if defined(__cplusplus)
}
#endif

#endif /* CLUSAPI_GROUP_H */

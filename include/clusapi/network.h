/* Networks and network interfaces. */
#ifndef CLUSAPI_NETWORK_H
#define CLUSAPI_NETWORK_H

#include "node.h"

#if defined(__cplusplus)
extern "C" {
#endif

/* ---- enumerations --------------------------------------------------------------------------------------------- */

/* -1 is an error, told by GetLastError. */
typedef enum CLUSTER_NETWORK_STATE {
  ClusterNetworkStateUnknown = -1,
  ClusterNetworkUnavailable  = 0,
  ClusterNetworkDown         = 1,
  ClusterNetworkPartitioned  = 2,
  ClusterNetworkUp           = 3
} CLUSTER_NETWORK_STATE;

typedef enum CLUSTER_NETWORK_ROLE {
  ClusterNetworkRoleNone              = 0,
  ClusterNetworkRoleInternalUse       = 1,
  ClusterNetworkRoleClientAccess      = 2,
  ClusterNetworkRoleInternalAndClient = 3
} CLUSTER_NETWORK_ROLE;

typedef enum CLUSTER_NETWORK_ENUM {
  CLUSTER_NETWORK_ENUM_NETINTERFACES = 0x00000001,
  CLUSTER_NETWORK_ENUM_ALL           = 0x00000001
} CLUSTER_NETWORK_ENUM;

/* -1 is an error, told by GetLastError. */
typedef enum CLUSTER_NETINTERFACE_STATE {
  ClusterNetInterfaceStateUnknown = -1,
  ClusterNetInterfaceUnavailable  = 0,
  ClusterNetInterfaceFailed       = 1,
  ClusterNetInterfaceUnreachable  = 2,
  ClusterNetInterfaceUp           = 3
} CLUSTER_NETINTERFACE_STATE;

/* By which text a cluster leaves out network adapters. */
typedef enum CLUS_ADAPTER_EXCLUSION_TYPE {
  CLUS_ADAPTER_EXCLUSION_TYPE_IPPREFIX     = 0,
  CLUS_ADAPTER_EXCLUSION_TYPE_DESCRIPTION  = 1,
  CLUS_ADAPTER_EXCLUSION_TYPE_FRIENDLYNAME = 2
} CLUS_ADAPTER_EXCLUSION_TYPE;

/* Virtual functions (VF) and queue pairs (QP) that SR-IOV adapters of a node have. No function here uses it. */
typedef struct NodeSriovInfo {
  DWORD VFTotal;
  DWORD VFUsed;
  DWORD QPTotal;
  DWORD QPUsed;
} NodeSriovInfo;

/* ---- networks ------------------------------------------------------------------------------------------------- */

#if !defined(_WIN32)
#pragma GCC visibility push(default)
#endif

/* Opens a network by name or id.
 *   hCluster         stays open; in strict mode it must for as long as the handle is used.
 *   lpszNetworkName  UTF-16 name in any case, or its id (a GUID, the name of its key in the registry). Not null.
 * Returns a handle to be closed with CloseClusterNetwork, or null; GetLastError:
 *   ERROR_CLUSTER_NETWORK_NOT_FOUND (5045)
 *   ERROR_INVALID_PARAMETER (null name), ERROR_INVALID_NAME (no UTF-16, or no terminator within 1,024 characters),
 *   ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE (the cluster was destroyed), ERROR_NOT_ENOUGH_MEMORY
 * The handle goes on when the network takes another name. From any thread.
 * Source: Microsoft Learn, "OpenClusterNetwork function". Silent there: the codes, ids. */
HNETWORK WINAPI OpenClusterNetwork(HCLUSTER hCluster, LPCWSTR lpszNetworkName);
typedef HNETWORK(WINAPI *PCLUSAPI_OPEN_CLUSTER_NETWORK)(HCLUSTER hCluster, LPCWSTR lpszNetworkName);

/* OpenClusterNetwork with an access to ask for.
 *   lpszNetworkName    as there; not null, though the page calls it optional.
 *   dwDesiredAccess    any of GENERIC_READ, GENERIC_ALL (as OpenClusterNetwork) and MAXIMUM_ALLOWED.
 *   lpdwGrantedAccess  receives GENERIC_READ or GENERIC_ALL, no more than the cluster's handle has; unchanged on
 *                      failure; may be null.
 * Returns and errors as OpenClusterNetwork; ERROR_INVALID_PARAMETER for an access of 0 or with other bits.
 * Source: Microsoft Learn, "OpenClusterNetworkEx function". Silent there: a null name, the error for 0. */
HNETWORK WINAPI OpenClusterNetworkEx(HCLUSTER hCluster, LPCWSTR lpszNetworkName, DWORD dwDesiredAccess,
                                     DWORD *lpdwGrantedAccess);
typedef HNETWORK(WINAPI *PCLUSAPI_OPEN_CLUSTER_NETWORK_EX)(HCLUSTER hCluster, LPCWSTR lpszNetworkName,
                                                           DWORD dwDesiredAccess, DWORD *lpdwGrantedAccess);

/* Closes a network. Returns TRUE, or FALSE with ERROR_INVALID_HANDLE as the last error.
 * Source: Microsoft Learn, "CloseClusterNetwork function". */
BOOL WINAPI CloseClusterNetwork(HNETWORK hNetwork);
typedef BOOL(WINAPI *PCLUSAPI_CLOSE_CLUSTER_NETWORK)(HNETWORK hNetwork);

/* A new handle of the cluster that a network belongs to, with the access of the one it was opened with.
 * Returns a handle to be closed with CloseCluster, or null; GetLastError: ERROR_INVALID_HANDLE,
 * RPC_S_SERVER_UNAVAILABLE, ERROR_NOT_ENOUGH_MEMORY.
 * Source: Microsoft Learn, "GetClusterFromNetwork function". */
HCLUSTER WINAPI GetClusterFromNetwork(HNETWORK hNetwork);
typedef HCLUSTER(WINAPI *PCLUSAPI_GET_CLUSTER_FROM_NETWORK)(HNETWORK hNetwork);

/* Opens a network interface by name or id.
 *   hCluster           stays open; in strict mode it must for as long as the handle is used.
 *   lpszInterfaceName  UTF-16 name in any case, or its id (a GUID, the name of its key in the registry). Not null.
 * Returns a handle to be closed with CloseClusterNetInterface, or null; GetLastError:
 *   ERROR_CLUSTER_NETINTERFACE_NOT_FOUND (5047)
 *   ERROR_INVALID_PARAMETER (null name), ERROR_INVALID_NAME (no UTF-16, or no terminator within 1,024 characters),
 *   ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE (the cluster was destroyed), ERROR_NOT_ENOUGH_MEMORY
 * The handle goes on when the network interface takes another name. From any thread.
 * Source: Microsoft Learn, "OpenClusterNetInterface function". Silent there: the codes, ids. */
HNETINTERFACE WINAPI OpenClusterNetInterface(HCLUSTER hCluster, LPCWSTR lpszInterfaceName);
typedef HNETINTERFACE(WINAPI *PCLUSAPI_OPEN_CLUSTER_NET_INTERFACE)(HCLUSTER hCluster, LPCWSTR lpszInterfaceName);

/* OpenClusterNetInterface with an access to ask for.
 *   lpszInterfaceName  as there; not null, though the page calls it optional.
 *   dwDesiredAccess    any of GENERIC_READ, GENERIC_ALL (as OpenClusterNetInterface) and MAXIMUM_ALLOWED.
 *   lpdwGrantedAccess  receives GENERIC_READ or GENERIC_ALL, no more than the cluster's handle has; unchanged on
 *                      failure; may be null.
 * Returns and errors as OpenClusterNetInterface; ERROR_INVALID_PARAMETER for an access of 0 or with other bits.
 * Source: Microsoft Learn, "OpenClusterNetInterfaceEx function". Silent there: a null name, the error for 0. */
HNETINTERFACE WINAPI OpenClusterNetInterfaceEx(HCLUSTER hCluster, LPCWSTR lpszInterfaceName, DWORD dwDesiredAccess,
                                               DWORD *lpdwGrantedAccess);
typedef HNETINTERFACE(WINAPI *PCLUSAPI_OPEN_CLUSTER_NETINTERFACE_EX)(HCLUSTER hCluster, LPCWSTR lpszInterfaceName,
    DWORD dwDesiredAccess, DWORD *lpdwGrantedAccess);

/* Closes a network interface. Returns TRUE, or FALSE with ERROR_INVALID_HANDLE as the last error.
 * Source: Microsoft Learn, "CloseClusterNetInterface function". */
BOOL WINAPI CloseClusterNetInterface(HNETINTERFACE hNetInterface);
typedef BOOL(WINAPI *PCLUSAPI_CLOSE_CLUSTER_NET_INTERFACE)(HNETINTERFACE hNetInterface);

/* A new handle of the cluster that a network interface belongs to, with the access of the one it was opened with.
 * Returns a handle to be closed with CloseCluster, or null; GetLastError: ERROR_INVALID_HANDLE,
 * RPC_S_SERVER_UNAVAILABLE, ERROR_NOT_ENOUGH_MEMORY.
 * Source: Microsoft Learn, "GetClusterFromNetInterface function". */
HCLUSTER WINAPI GetClusterFromNetInterface(HNETINTERFACE hNetInterface);
typedef HCLUSTER(WINAPI *PCLUSAPI_GET_CLUSTER_FROM_NET_INTERFACE)(HNETINTERFACE hNetInterface);

/* State of a network: ClusterNetworkUp; Partitioned: an interface is up, another unreachable; Down: none is up, and one is
 * failed or unreachable; Unavailable: all its nodes are down; or ClusterNetworkStateUnknown
 * (-1); GetLastError: ERROR_NETWORK_NOT_AVAILABLE, ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE.
 * Source: Microsoft Learn, "GetClusterNetworkState function". */
CLUSTER_NETWORK_STATE WINAPI GetClusterNetworkState(HNETWORK hNetwork);
typedef CLUSTER_NETWORK_STATE(WINAPI *PCLUSAPI_GET_CLUSTER_NETWORK_STATE)(HNETWORK hNetwork);

/* State of an interface: ClusterNetInterfaceUnavailable while its node is not up; else Failed by a fault of its own,
 * Unreachable by one of its network, or Up; or
 * ClusterNetInterfaceStateUnknown (-1); GetLastError: ERROR_CLUSTER_NETINTERFACE_NOT_FOUND, ERROR_INVALID_HANDLE,
 * RPC_S_SERVER_UNAVAILABLE.
 * Source: Microsoft Learn, "GetClusterNetInterfaceState function". */
CLUSTER_NETINTERFACE_STATE WINAPI GetClusterNetInterfaceState(HNETINTERFACE hNetInterface);
typedef CLUSTER_NETINTERFACE_STATE(WINAPI *PCLUSAPI_GET_CLUSTER_NET_INTERFACE_STATE)(HNETINTERFACE hNetInterface);

/* Id of a network, GUID text of 36 characters.
 *   lpszNetworkId  receives it with its terminator; null: only the length is stored (ERROR_MORE_DATA).
 *   lpcchName      characters. In: capacity with the terminator. Out: length without it. Not null.
 * Returns ERROR_SUCCESS, ERROR_MORE_DATA, ERROR_INVALID_PARAMETER, ERROR_NETWORK_NOT_AVAILABLE,
 * ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE.
 * Source: Microsoft Learn, "GetClusterNetworkId function". */
DWORD WINAPI GetClusterNetworkId(HNETWORK hNetwork, LPWSTR lpszNetworkId, LPDWORD lpcchName);
typedef DWORD(WINAPI *PCLUSAPI_GET_CLUSTER_NETWORK_ID)(HNETWORK hNetwork, LPWSTR lpszNetworkId, LPDWORD lpcchName);

/* Gives a network another name: as SetClusterGroupName, unique among networks; ERROR_NETWORK_NOT_AVAILABLE.
 * Source: Microsoft Learn, "SetClusterNetworkName function". */
DWORD WINAPI SetClusterNetworkName(HNETWORK hNetwork, LPCWSTR lpszName);
typedef DWORD(WINAPI *PCLUSAPI_SET_CLUSTER_NETWORK_NAME)(HNETWORK hNetwork, LPCWSTR lpszName);
DWORD WINAPI SetClusterNetworkNameEx(HNETWORK hNetwork, LPCWSTR lpszName, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_SET_CLUSTER_NETWORK_NAME_EX)(HNETWORK hNetwork, LPCWSTR lpszName, LPCWSTR lpszReason);

/* What a network has: CLUSTER_NETWORK_ENUM_NETINTERFACES, its interfaces by name. Lists as ClusterGroupOpenEnum and its
 * family; ERROR_NETWORK_NOT_AVAILABLE.
 * Source: Microsoft Learn, "ClusterNetworkOpenEnum function" and its neighbours. */
HNETWORKENUM WINAPI ClusterNetworkOpenEnum(HNETWORK hNetwork, DWORD dwType);
typedef HNETWORKENUM(WINAPI *PCLUSAPI_CLUSTER_NETWORK_OPEN_ENUM)(HNETWORK hNetwork, DWORD dwType);
DWORD WINAPI ClusterNetworkGetEnumCount(HNETWORKENUM hNetworkEnum);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_NETWORK_GET_ENUM_COUNT)(HNETWORKENUM hNetworkEnum);
DWORD WINAPI ClusterNetworkEnum(HNETWORKENUM hNetworkEnum, DWORD dwIndex, LPDWORD lpdwType, LPWSTR lpszName,
                                LPDWORD lpcchName);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_NETWORK_ENUM)(HNETWORKENUM hNetworkEnum, DWORD dwIndex, LPDWORD lpdwType,
                                                     LPWSTR lpszName, LPDWORD lpcchName);
DWORD WINAPI ClusterNetworkCloseEnum(HNETWORKENUM hNetworkEnum);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_NETWORK_CLOSE_ENUM)(HNETWORKENUM hNetworkEnum);

/* Interfaces of a node, of a network, of both, or all: a null name is any. ERROR_CLUSTER_NODE_NOT_FOUND,
 * ERROR_CLUSTER_NETWORK_NOT_FOUND; else as above. There is no count: ask until ERROR_NO_MORE_ITEMS.
 * Source: Microsoft Learn, "ClusterNetInterfaceOpenEnum function" and its neighbours. */
HNETINTERFACEENUM WINAPI ClusterNetInterfaceOpenEnum(HCLUSTER hCluster, LPCWSTR lpszNodeName,
                                                     LPCWSTR lpszNetworkName);
DWORD WINAPI ClusterNetInterfaceEnum(HNETINTERFACEENUM hNetInterfaceEnum, DWORD dwIndex, LPWSTR lpszName,
                                     LPDWORD lpcchName);
DWORD WINAPI ClusterNetInterfaceCloseEnum(HNETINTERFACEENUM hNetInterfaceEnum);

/* Name of the interface that a node has on a network; with several the first by name.
 *   lpszNodeName        UTF-16 name of the node in any case; not null.
 *   lpszNetworkName     the same for the network.
 *   lpszInterfaceName   receives UTF-16 text with its terminator; null: only the length is stored.
 *   lpcchInterfaceName  characters. In: capacity with the terminator. Out: length without it. Not null.
 * Returns ERROR_SUCCESS, ERROR_MORE_DATA (also for a null buffer; the length is stored), ERROR_CLUSTER_NODE_NOT_FOUND
 * (5042), ERROR_CLUSTER_NETWORK_NOT_FOUND (5045), ERROR_CLUSTER_NETINTERFACE_NOT_FOUND (5047: the node has none there),
 * ERROR_INVALID_PARAMETER (null), ERROR_INVALID_NAME (no UTF-16, or no terminator within 1,024 characters),
 * ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE. From any thread.
 * Source: Microsoft Learn, "GetClusterNetInterface function". Silent there: the codes. */
DWORD WINAPI GetClusterNetInterface(HCLUSTER hCluster, LPCWSTR lpszNodeName, LPCWSTR lpszNetworkName,
                                    LPWSTR lpszInterfaceName, LPDWORD lpcchInterfaceName);
typedef DWORD(WINAPI *PCLUSAPI_GET_CLUSTER_NET_INTERFACE)(HCLUSTER hCluster, LPCWSTR lpszNodeName,
                                                          LPCWSTR lpszNetworkName, LPWSTR lpszInterfaceName,
                                                          LPDWORD lpcchInterfaceName);

/* The names of all interfaces that a node has on a network.
 *   lpmszInterfaceNameList    receives UTF-16 texts by name, each with its terminator, and one more terminator; null:
 *                             only the size is stored.
 *   lpcbInterfaceListBufSize  bytes. In: capacity. Out: written, or needed with ERROR_MORE_DATA. Not null.
 * Returns as above.
 * Source: the SDK's header, which names the parameters; no page. */
DWORD WINAPI GetClusterNetInterfaceEx(HCLUSTER hCluster, LPCWSTR lpszNodeName, LPCWSTR lpszNetworkName,
                                      LPWSTR lpmszInterfaceNameList, LPDWORD lpcbInterfaceListBufSize);

/* ---- control codes -------------------------------------------------------------------------------------------- */

/* Sends a control code to a network. What each code takes, does and answers with: docs/reference/control-codes.md.
 *   hHostNode         the node that is to execute it, of the same cluster, or null: any.
 *   dwControlCode     CLUSCTL_NETWORK_*.
 *   lpInBuffer        what the code takes, nInBufferSize bytes; null with 0.
 *   lpOutBuffer       receives what it answers with; null with 0: only the size is told, and that is a success.
 *   nOutBufferSize    bytes.
 *   lpBytesReturned   receives how many bytes the answer has, also with ERROR_MORE_DATA; may be null.
 * Returns ERROR_SUCCESS; ERROR_MORE_DATA: the buffer is too small, and unchanged; ERROR_INVALID_FUNCTION (1): there is no such
 * code for this kind of object, or it is not supported; ERROR_INVALID_DATA (13): the property list is malformed, or a value
 * has not the format of its property or is out of its range; ERROR_INSUFFICIENT_BUFFER (122): the list is longer than
 * nInBufferSize; RPC_X_BAD_STUB_DATA (1783): a null list; ERROR_INVALID_PARAMETER: another null buffer with a size, a host of another
 * cluster, a property that is not known or not to be set; ERROR_ACCESS_DENIED: a code that changes something, through a handle for
 * reading, also of the host; ERROR_INVALID_HANDLE, ERROR_NETWORK_NOT_AVAILABLE, RPC_S_SERVER_UNAVAILABLE.
 * The form with a reason logs it.
 * Source: Microsoft Learn, "ClusterNetworkControl function". Silent there: most codes. */
DWORD WINAPI ClusterNetworkControl(HNETWORK hNetwork, HNODE hHostNode, DWORD dwControlCode, LPVOID lpInBuffer,
                                   DWORD nInBufferSize, LPVOID lpOutBuffer, DWORD nOutBufferSize,
                                   LPDWORD lpBytesReturned);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_NETWORK_CONTROL)(HNETWORK hNetwork, HNODE hHostNode, DWORD dwControlCode,
                                                        LPVOID lpInBuffer, DWORD nInBufferSize,
                                                        LPVOID lpOutBuffer, DWORD nOutBufferSize,
                                                        LPDWORD lpBytesReturned);
DWORD WINAPI ClusterNetworkControlEx(HNETWORK hNetwork, HNODE hHostNode, DWORD dwControlCode, LPVOID lpInBuffer,
                                     DWORD nInBufferSize, LPVOID lpOutBuffer, DWORD nOutBufferSize,
                                     LPDWORD lpBytesReturned, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_NETWORK_CONTROL_EX)(HNETWORK hNetwork, HNODE hHostNode, DWORD dwControlCode,
                                                           LPVOID lpInBuffer, DWORD nInBufferSize,
                                                           LPVOID lpOutBuffer, DWORD nOutBufferSize,
                                                           LPDWORD lpBytesReturned, LPCWSTR lpszReason);

/* Sends a control code to a network interface. What each code takes, does and answers with: docs/reference/control-codes.md.
 *   hHostNode         the node that is to execute it, of the same cluster, or null: any.
 *   dwControlCode     CLUSCTL_NETINTERFACE_*.
 *   lpInBuffer        what the code takes, nInBufferSize bytes; null with 0.
 *   lpOutBuffer       receives what it answers with; null with 0: only the size is told, and that is a success.
 *   nOutBufferSize    bytes.
 *   lpBytesReturned   receives how many bytes the answer has, also with ERROR_MORE_DATA; may be null.
 * Returns ERROR_SUCCESS; ERROR_MORE_DATA: the buffer is too small, and unchanged; ERROR_INVALID_FUNCTION (1): there is no such
 * code for this kind of object, or it is not supported; ERROR_INVALID_DATA (13): the property list is malformed, or a value
 * has not the format of its property or is out of its range; ERROR_INSUFFICIENT_BUFFER (122): the list is longer than
 * nInBufferSize; RPC_X_BAD_STUB_DATA (1783): a null list; ERROR_INVALID_PARAMETER: another null buffer with a size, a host of another
 * cluster, a property that is not known or not to be set; ERROR_ACCESS_DENIED: a code that changes something, through a handle for
 * reading, also of the host; ERROR_INVALID_HANDLE, ERROR_CLUSTER_NETINTERFACE_NOT_FOUND, RPC_S_SERVER_UNAVAILABLE.
 * The form with a reason logs it.
 * Source: Microsoft Learn, "ClusterNetInterfaceControl function". Silent there: most codes. */
DWORD WINAPI ClusterNetInterfaceControl(HNETINTERFACE hNetInterface, HNODE hHostNode, DWORD dwControlCode,
                                        LPVOID lpInBuffer, DWORD nInBufferSize, LPVOID lpOutBuffer,
                                        DWORD nOutBufferSize, LPDWORD lpBytesReturned);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_NET_INTERFACE_CONTROL)(HNETINTERFACE hNetInterface, HNODE hHostNode,
                                                              DWORD dwControlCode, LPVOID lpInBuffer,
                                                              DWORD nInBufferSize, LPVOID lpOutBuffer,
                                                              DWORD nOutBufferSize, LPDWORD lpBytesReturned);
DWORD WINAPI ClusterNetInterfaceControlEx(HNETINTERFACE hNetInterface, HNODE hHostNode, DWORD dwControlCode,
                                          LPVOID lpInBuffer, DWORD nInBufferSize, LPVOID lpOutBuffer,
                                          DWORD nOutBufferSize, LPDWORD lpBytesReturned, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_NET_INTERFACE_CONTROL_EX)(HNETINTERFACE hNetInterface, HNODE hHostNode,
    DWORD dwControlCode, LPVOID lpInBuffer, DWORD nInBufferSize, LPVOID lpOutBuffer, DWORD nOutBufferSize,
    LPDWORD lpBytesReturned, LPCWSTR lpszReason);

#if !defined(_WIN32)
#pragma GCC visibility pop
#endif

#if defined(__cplusplus)
}
#endif

#endif /* CLUSAPI_NETWORK_H */

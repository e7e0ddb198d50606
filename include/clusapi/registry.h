/* The cluster registry: keys, values, batches. */
#ifndef CLUSAPI_REGISTRY_H
#define CLUSAPI_REGISTRY_H

#include "types.h"

#if defined(__cplusplus)
extern "C" {
#endif

/* ---- constants ------------------------------------------------------------------------------------------------ */

/* cluster property DatabaseReadWriteMode */
#define CLUSREG_DATABASE_SYNC_WRITE_TO_ALL_NODES 0x00000001
#define CLUSREG_DATABASE_ISOLATE_READ            0x00000002

/* ---- enumerations --------------------------------------------------------------------------------------------- */

/* Commands of a batch, and what a reply or notification tells. */
typedef enum _CLUSTER_REG_COMMAND {
  CLUSREG_COMMAND_NONE              = 0,
  CLUSREG_SET_VALUE                 = 1,
  CLUSREG_CREATE_KEY                = 2,
  CLUSREG_DELETE_KEY                = 3,
  CLUSREG_DELETE_VALUE              = 4,
  CLUSREG_SET_KEY_SECURITY          = 5,
  CLUSREG_VALUE_DELETED             = 6,
  CLUSREG_READ_KEY                  = 7,
  CLUSREG_READ_VALUE                = 8,
  CLUSREG_READ_ERROR                = 9,
  CLUSREG_CONTROL_COMMAND           = 10,
  CLUSREG_CONDITION_EXISTS          = 11,
  CLUSREG_CONDITION_NOT_EXISTS      = 12,
  CLUSREG_CONDITION_IS_EQUAL        = 13,
  CLUSREG_CONDITION_IS_NOT_EQUAL    = 14,
  CLUSREG_CONDITION_IS_GREATER_THAN = 15,
  CLUSREG_CONDITION_IS_LESS_THAN    = 16,
  CLUSREG_CONDITION_KEY_EXISTS      = 17,
  CLUSREG_CONDITION_KEY_NOT_EXISTS  = 18,
  CLUSREG_LAST_COMMAND              = 19
} CLUSTER_REG_COMMAND;

/* ---- structures ----------------------------------------------------------------------------------------------- */

typedef struct _CLUSTER_BATCH_COMMAND {
  CLUSTER_REG_COMMAND Command;
  DWORD               dwOptions;
  LPCWSTR             wzName;
  const BYTE         *lpData;
  DWORD               cbData;
} CLUSTER_BATCH_COMMAND, *PCLUSTER_BATCH_COMMAND;

typedef struct _CLUSTER_READ_BATCH_COMMAND {
  CLUSTER_REG_COMMAND Command;
  DWORD               dwOptions;
  LPCWSTR             wzSubkeyName;
  LPCWSTR             wzValueName;
  const BYTE         *lpData;
  DWORD               cbData;
} CLUSTER_READ_BATCH_COMMAND, *PCLUSTER_READ_BATCH_COMMAND;

#if !defined(_WIN32)
#pragma GCC visibility push(default)
#endif

/* What holds for all of the registry:
 * - An HKEY here is no key of the system's registry, and none of the two takes the other's. A handle is closed by its
 *   owner, with ClusterRegCloseKey; the keys below it, its batches and ports go on.
 * - Names are UTF-16 with a terminator, the same in any case, and keep the spelling in which they were first written,
 *   except that a value of a large key takes the newest. A name of a key has 1 to 255 characters, no backslash and no
 *   control character; a path is names with single backslashes between them, at most 512 levels and 32,767 characters,
 *   not beginning with a backslash. A name of a value has at most 16,383 characters of any kind; empty or null is the
 *   default value. A name without a terminator in these lengths is ERROR_INVALID_NAME, as is an unpaired surrogate.
 * - Data of a value has at most 4 MiB, of any type: nothing is converted, added or checked. Text carries its
 *   terminator.
 * - All calls may be made from any thread at any time, on the same handle too. What a call has changed is durable when
 *   it returns, and seen at once through every other handle, in every process, and by the functions for groups,
 *   resources, nodes and networks; what those change is seen here.
 * - Rights are those that samDesired has asked for when the key was opened, of the specific rights KEY_QUERY_VALUE and
 *   so on, GENERIC_READ and its like, or MAXIMUM_ALLOWED. Through a cluster handle that was opened with GENERIC_READ
 *   there are only those to read. Security descriptors are kept, not enforced.
 * Errors of every call on a key, beside its own:
 *   ERROR_INVALID_HANDLE      null, closed, of another kind or another copy of the library; in strict mode also after
 *                             the cluster handle it came from was closed
 *   ERROR_KEY_DELETED (1018)  the key was deleted since, also if there is one of its name again
 *   RPC_S_SERVER_UNAVAILABLE  the cluster was destroyed
 *   ERROR_ACCESS_DENIED       the key was not opened with the right that the call needs; or a value would change or go by
 *                             which the cluster finds its parts: ClusterName in the root, NodeName of a node, Contains of
 *                             a group or a group set
 *   ERROR_BUSY, ERROR_DISK_FULL, ERROR_WRITE_FAULT, ERROR_READ_FAULT, ERROR_FILE_CORRUPT, ERROR_NOT_ENOUGH_MEMORY,
 *   ERROR_UNEXP_NET_ERR (59: whether it has been done cannot be learned) */

/* ---- keys of objects --------------------------------------------------------------------------------------------- */

/* Opens the root key of a cluster's registry.
 *   hCluster    stays open; the key may outlive it, except in strict mode.
 *   samDesired  rights; 0 gives a key that can only be opened from.
 * Returns a key to be closed with ClusterRegCloseKey, or null; GetLastError: ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED
 * (rights to change through a cluster opened for reading), RPC_S_SERVER_UNAVAILABLE, ERROR_NOT_ENOUGH_MEMORY.
 * Source: Microsoft Learn, "GetClusterKey function". Silent there: the codes. */
HKEY WINAPI GetClusterKey(HCLUSTER hCluster, REGSAM samDesired);
typedef HKEY(WINAPI *PCLUSAPI_GET_CLUSTER_KEY)(HCLUSTER hCluster, REGSAM samDesired);

/* Opens the key of a group.
 *   hGroup      stays open.
 *   samDesired  as for GetClusterKey.
 * Returns and errors as GetClusterKey; ERROR_GROUP_NOT_AVAILABLE: it is no more.
 * Source: Microsoft Learn, "GetClusterGroupKey function". Silent there: the codes. */
HKEY WINAPI GetClusterGroupKey(HGROUP hGroup, REGSAM samDesired);
typedef HKEY(WINAPI *PCLUSAPI_GET_CLUSTER_GROUP_KEY)(HGROUP hGroup, REGSAM samDesired);

/* Opens the key of a node; returns and errors as GetClusterKey; ERROR_CLUSTER_NODE_NOT_FOUND: it was evicted.
 * Source: Microsoft Learn, "GetClusterNodeKey function". Silent there: the codes. */
HKEY WINAPI GetClusterNodeKey(HNODE hNode, REGSAM samDesired);
typedef HKEY(WINAPI *PCLUSAPI_GET_CLUSTER_NODE_KEY)(HNODE hNode, REGSAM samDesired);

/* Opens the key of a resource; returns and errors as GetClusterKey; ERROR_RESOURCE_NOT_AVAILABLE: it is no more. Its
 * private properties are in its subkey Parameters.
 * Source: Microsoft Learn, "GetClusterResourceKey function". Silent there: the codes. */
HKEY WINAPI GetClusterResourceKey(HRESOURCE hResource, REGSAM samDesired);
typedef HKEY(WINAPI *PCLUSAPI_GET_CLUSTER_RESOURCE_KEY)(HRESOURCE hResource, REGSAM samDesired);

/* Opens the key of a resource type.
 *   lpszTypeName  UTF-16 name of the type, not its display name, in any case.
 * Returns and errors as GetClusterKey; ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND (5078), ERROR_INVALID_PARAMETER (null
 * name, or longer than a key's), ERROR_INVALID_NAME.
 * Source: Microsoft Learn, "GetClusterResourceTypeKey function". Silent there: the codes. */
HKEY WINAPI GetClusterResourceTypeKey(HCLUSTER hCluster, LPCWSTR lpszTypeName, REGSAM samDesired);
typedef HKEY(WINAPI *PCLUSAPI_GET_CLUSTER_RESOURCE_TYPE_KEY)(HCLUSTER hCluster, LPCWSTR lpszTypeName,
                                                             REGSAM samDesired);

/* Opens the key of a network; returns and errors as GetClusterKey; ERROR_NETWORK_NOT_AVAILABLE: it is no more.
 * Source: Microsoft Learn, "GetClusterNetworkKey function". Silent there: the codes. */
HKEY WINAPI GetClusterNetworkKey(HNETWORK hNetwork, REGSAM samDesired);
typedef HKEY(WINAPI *PCLUSAPI_GET_CLUSTER_NETWORK_KEY)(HNETWORK hNetwork, REGSAM samDesired);

/* Opens the key of a network interface; returns and errors as GetClusterKey; ERROR_CLUSTER_NETINTERFACE_NOT_FOUND: it
 * is no more.
 * Source: Microsoft Learn, "GetClusterNetInterfaceKey function". Silent there: the codes. */
HKEY WINAPI GetClusterNetInterfaceKey(HNETINTERFACE hNetInterface, REGSAM samDesired);
typedef HKEY(WINAPI *PCLUSAPI_GET_CLUSTER_NET_INTERFACE_KEY)(HNETINTERFACE hNetInterface, REGSAM samDesired);

/* ---- keys -------------------------------------------------------------------------------------------------------- */

/* Opens a key, and makes it with all keys above it if it is not there.
 *   hKey                  needs KEY_CREATE_SUB_KEY when there is something to make; stays open.
 *   lpszSubKey            path below hKey; empty: hKey itself. Not null. One backslash at its end counts for nothing.
 *   dwOptions             ignored; no key is volatile.
 *   samDesired            rights of the new handle; those of hKey do not limit them.
 *   lpSecurityAttributes  ignored; may be null.
 *   phkResult             receives a key to be closed with ClusterRegCloseKey; unchanged on failure.
 *   lpdwDisposition       receives REG_CREATED_NEW_KEY or REG_OPENED_EXISTING_KEY; may be null.
 * Returns ERROR_SUCCESS or an error of the list above, and
 *   ERROR_ACCESS_DENIED      also: it would be the key of a group, resource or another object; those come with the
 *                            object
 *   ERROR_INVALID_PARAMETER  a null pointer, a name that is too long, too many levels
 *   ERROR_BAD_PATHNAME (161) begins with a backslash, or has two in a row
 *   ERROR_INVALID_NAME       a control character, an unpaired surrogate, no terminator
 *   ERROR_INVALID_STATE (5023)  the cluster is still being created; so with every call that changes something
 * Source: Microsoft Learn, "ClusterRegCreateKey function". Silent there: paths of several names, the codes. */
LONG WINAPI ClusterRegCreateKey(HKEY hKey, LPCWSTR lpszSubKey, DWORD dwOptions, REGSAM samDesired,
                                LPSECURITY_ATTRIBUTES lpSecurityAttributes, PHKEY phkResult, LPDWORD lpdwDisposition);
typedef LONG(WINAPI *PCLUSAPI_CLUSTER_REG_CREATE_KEY)(HKEY hKey, LPCWSTR lpszSubKey, DWORD dwOptions,
                                                      REGSAM samDesired,
                                                      LPSECURITY_ATTRIBUTES lpSecurityAttributes,
                                                      PHKEY phkResult, LPDWORD lpdwDisposition);

/* ClusterRegCreateKey with a reason for the log.
 *   lpszReason  UTF-16 text; may be null.
 * Source: SDK header; no page. */
LONG WINAPI ClusterRegCreateKeyEx(HKEY hKey, LPCWSTR lpszSubKey, DWORD dwOptions, REGSAM samDesired,
                                  LPSECURITY_ATTRIBUTES lpSecurityAttributes, PHKEY phkResult,
                                  LPDWORD lpdwDisposition, LPCWSTR lpszReason);
typedef LONG(WINAPI *PCLUSAPI_CLUSTER_REG_CREATE_KEY_EX)(HKEY hKey, LPCWSTR lpszSubKey, DWORD dwOptions,
                                                         REGSAM samDesired,
                                                         LPSECURITY_ATTRIBUTES lpSecurityAttributes,
                                                         PHKEY phkResult, LPDWORD lpdwDisposition,
                                                         LPCWSTR lpszReason);

/* Opens a key that is there.
 *   hKey        any rights; stays open.
 *   lpszSubKey  path below hKey; empty: hKey itself. Not null.
 *   samDesired  rights of the new handle.
 *   phkResult   receives a key to be closed with ClusterRegCloseKey; unchanged on failure.
 * Returns ERROR_SUCCESS or an error of the list above, ERROR_FILE_NOT_FOUND, ERROR_INVALID_PARAMETER,
 * ERROR_BAD_PATHNAME, ERROR_INVALID_NAME as ClusterRegCreateKey.
 * Source: Microsoft Learn, "ClusterRegOpenKey function". Silent there: paths of several names, the codes. */
LONG WINAPI ClusterRegOpenKey(HKEY hKey, LPCWSTR lpszSubKey, REGSAM samDesired, PHKEY phkResult);
typedef LONG(WINAPI *PCLUSAPI_CLUSTER_REG_OPEN_KEY)(HKEY hKey, LPCWSTR lpszSubKey, REGSAM samDesired,
                                                    PHKEY phkResult);

/* Closes a key. Returns ERROR_SUCCESS or ERROR_INVALID_HANDLE. What is under way on it ends in its time.
 * Source: Microsoft Learn, "ClusterRegCloseKey function". */
LONG WINAPI ClusterRegCloseKey(HKEY hKey);
typedef LONG(WINAPI *PCLUSAPI_CLUSTER_REG_CLOSE_KEY)(HKEY hKey);

/* Deletes a key that has no subkeys, with its values and its security descriptor.
 *   hKey        any rights, of a cluster handle that may change something; stays open.
 *   lpszSubKey  path below hKey; empty: hKey itself. Not null.
 * Returns ERROR_SUCCESS or an error of the list above, and
 *   ERROR_FILE_NOT_FOUND  there is none
 *   ERROR_ACCESS_DENIED   also: it has subkeys; it is the root, a key that holds objects, or the key of an object
 *   ERROR_INVALID_PARAMETER, ERROR_BAD_PATHNAME, ERROR_INVALID_NAME as ClusterRegCreateKey
 * Open handles of the key then say ERROR_KEY_DELETED.
 * Source: Microsoft Learn, "ClusterRegDeleteKey function". Silent there: the codes, the empty name. */
LONG WINAPI ClusterRegDeleteKey(HKEY hKey, LPCWSTR lpszSubKey);
typedef LONG(WINAPI *PCLUSAPI_CLUSTER_REG_DELETE_KEY)(HKEY hKey, LPCWSTR lpszSubKey);

/* ClusterRegDeleteKey with a reason for the log; may be null. Source: SDK header; no page. */
LONG WINAPI ClusterRegDeleteKeyEx(HKEY hKey, LPCWSTR lpszSubKey, LPCWSTR lpszReason);
typedef LONG(WINAPI *PCLUSAPI_CLUSTER_REG_DELETE_KEY_EX)(HKEY hKey, LPCWSTR lpszSubKey, LPCWSTR lpszReason);

/* Name of a subkey, by number.
 *   hKey               needs KEY_ENUMERATE_SUB_KEYS; null: the root of the local cluster, for this call.
 *   dwIndex            from 0. Numbers are by name here; while subkeys come and go, a number may skip one or tell one
 *                      again.
 *   lpszName           receives the name of the subkey alone, with its terminator; null: only the length is stored.
 *   lpcchName          characters, not bytes. In: capacity with the terminator. Out: length without it. Not null.
 *   lpftLastWriteTime  receives when a value or subkey of the subkey last came, went or changed (UTC); may be null.
 * Returns ERROR_SUCCESS, ERROR_MORE_DATA (the buffer is null or too small: length is set, all else unchanged),
 * ERROR_NO_MORE_ITEMS (nothing is stored), ERROR_INVALID_PARAMETER, EPT_S_NOT_REGISTERED (null key and no local
 * cluster) or an error of the list above.
 * Source: Microsoft Learn, "ClusterRegEnumKey function". Silent there: a null buffer. */
LONG WINAPI ClusterRegEnumKey(HKEY hKey, DWORD dwIndex, LPWSTR lpszName, LPDWORD lpcchName,
                              PFILETIME lpftLastWriteTime);
typedef LONG(WINAPI *PCLUSAPI_CLUSTER_REG_ENUM_KEY)(HKEY hKey, DWORD dwIndex, LPWSTR lpszName, LPDWORD lpcchName,
                                                    PFILETIME lpftLastWriteTime);

/* What a key holds. Any pointer may be null.
 *   hKey                    needs KEY_QUERY_VALUE.
 *   lpcSubKeys              number of subkeys, of one level.
 *   lpcchMaxSubKeyLen       characters of the longest name of one, without terminator.
 *   lpcValues               number of values.
 *   lpcchMaxValueNameLen    characters of the longest name of one, without terminator.
 *   lpcbMaxValueLen         bytes of the largest one.
 *   lpcbSecurityDescriptor  bytes of the descriptor with all its parts.
 *   lpftLastWriteTime       when a value or subkey last came, went or changed (UTC).
 * Returns ERROR_SUCCESS or an error of the list above. Takes time with the number of values and subkeys.
 * Source: Microsoft Learn, "ClusterRegQueryInfoKey function". */
LONG WINAPI ClusterRegQueryInfoKey(HKEY hKey, LPDWORD lpcSubKeys, LPDWORD lpcchMaxSubKeyLen, LPDWORD lpcValues,
                                   LPDWORD lpcchMaxValueNameLen, LPDWORD lpcbMaxValueLen,
                                   LPDWORD lpcbSecurityDescriptor, PFILETIME lpftLastWriteTime);
typedef LONG(WINAPI *PCLUSAPI_CLUSTER_REG_QUERY_INFO_KEY)(HKEY hKey, LPDWORD lpcSubKeys, LPDWORD lpcchMaxSubKeyLen,
                                                          LPDWORD lpcValues, LPDWORD lpcchMaxValueNameLen,
                                                          LPDWORD lpcbMaxValueLen,
                                                          LPDWORD lpcbSecurityDescriptor,
                                                          PFILETIME lpftLastWriteTime);

/* Writes the registry to all nodes. Every change has been written before its call returned: there is nothing left to
 * do.
 *   flags  0 or CLUSREG_DATABASE_SYNC_WRITE_TO_ALL_NODES.
 * Returns ERROR_SUCCESS, ERROR_INVALID_PARAMETER (other flags), ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE.
 * Source: Microsoft Learn, "ClusterRegSyncDatabase function". Silent there: the flags. */
LONG WINAPI ClusterRegSyncDatabase(HCLUSTER hCluster, DWORD flags);
typedef LONG(WINAPI *PCLUSAPI_CLUSTER_REG_SYNC_DATABASE)(HCLUSTER hCluster, DWORD flags);

/* The library also exports ClusterRegCreateKeyForceSync, ClusterRegDeleteKeyForceSync, ClusterRegSetValueForceSync and
 * ClusterRegDeleteValueForceSync. No public header declares them; they take what the plain forms
 * take. */

/* ---- values ------------------------------------------------------------------------------------------------------ */

/* Sets a value.
 *   hKey           needs KEY_SET_VALUE.
 *   lpszValueName  empty or null: the default value.
 *   dwType         REG_SZ and so on; any number is kept.
 *   lpData         the data; may be null when cbData is 0.
 *   cbData         bytes, with the terminator of text. At most 4 MiB.
 * Returns ERROR_SUCCESS or an error of the list above, ERROR_INVALID_PARAMETER (null data, a name that is too long),
 * ERROR_INVALID_NAME, ERROR_NO_SYSTEM_RESOURCES (1450: too much data).
 * Source: Microsoft Learn, "ClusterRegSetValue function". Silent there: a null name, limits, the codes. */
DWORD WINAPI ClusterRegSetValue(HKEY hKey, LPCWSTR lpszValueName, DWORD dwType, const BYTE *lpData, DWORD cbData);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_REG_SET_VALUE)(HKEY hKey, LPCWSTR lpszValueName, DWORD dwType,
                                                      const BYTE *lpData, DWORD cbData);

/* ClusterRegSetValue with a reason for the log; may be null. Source: SDK header; no page. */
DWORD WINAPI ClusterRegSetValueEx(HKEY hKey, LPCWSTR lpszValueName, DWORD dwType, const BYTE *lpData, DWORD cbData,
                                  LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_REG_SET_VALUE_EX)(HKEY hKey, LPCWSTR lpszValueName, DWORD dwType,
                                                         const BYTE *lpData, DWORD cbData,
                                                         LPCWSTR lpszReason);

/* Deletes a value.
 *   hKey           needs KEY_SET_VALUE.
 *   lpszValueName  empty or null: the default value.
 * Returns ERROR_SUCCESS or an error of the list above, ERROR_FILE_NOT_FOUND, ERROR_INVALID_NAME.
 * Source: Microsoft Learn, "ClusterRegDeleteValue function". Silent there: the codes. */
DWORD WINAPI ClusterRegDeleteValue(HKEY hKey, LPCWSTR lpszValueName);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_REG_DELETE_VALUE)(HKEY hKey, LPCWSTR lpszValueName);

/* ClusterRegDeleteValue with a reason for the log; may be null. Source: SDK header; no page. */
DWORD WINAPI ClusterRegDeleteValueEx(HKEY hKey, LPCWSTR lpszValueName, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_REG_DELETE_VALUE_EX)(HKEY hKey, LPCWSTR lpszValueName, LPCWSTR lpszReason);

/* Type and data of a value.
 *   hKey           needs KEY_QUERY_VALUE.
 *   lpszValueName  empty or null: the default value.
 *   lpdwValueType  receives the type, also with ERROR_MORE_DATA; may be null.
 *   lpData         receives the data; null: only type and size are stored, and that is a success.
 *   lpcbData       bytes. In: capacity. Out: size of the data. Null only if lpData is.
 * Returns ERROR_SUCCESS, ERROR_MORE_DATA (size is set, the buffer unchanged), ERROR_FILE_NOT_FOUND (no such value:
 * nothing is stored), ERROR_INVALID_PARAMETER, ERROR_INVALID_NAME or an error of the list above.
 * Source: Microsoft Learn, "ClusterRegQueryValue function". Silent there: the code of a missing value. */
LONG WINAPI ClusterRegQueryValue(HKEY hKey, LPCWSTR lpszValueName, LPDWORD lpdwValueType, LPBYTE lpData,
                                 LPDWORD lpcbData);
typedef LONG(WINAPI *PCLUSAPI_CLUSTER_REG_QUERY_VALUE)(HKEY hKey, LPCWSTR lpszValueName, LPDWORD lpdwValueType,
                                                       LPBYTE lpData, LPDWORD lpcbData);

/* Name, type and data of a value, by number.
 *   hKey            needs KEY_QUERY_VALUE.
 *   dwIndex         from 0. While values come and go, a number may skip one or tell one again.
 *   lpszValueName   receives the name with its terminator; null counts as too small.
 *   lpcchValueName  characters, not bytes. In: capacity with the terminator. Out: length without it. Not null.
 *   lpdwType        receives the type, also with ERROR_MORE_DATA; may be null.
 *   lpData          receives the data; may be null.
 *   lpcbData        bytes. In: capacity. Out: size of the data. Null only if lpData is.
 * Returns ERROR_SUCCESS, ERROR_MORE_DATA (either buffer is too small: both sizes are set, both buffers unchanged),
 * ERROR_NO_MORE_ITEMS (nothing is stored), ERROR_INVALID_PARAMETER or an error of the list above.
 * Source: Microsoft Learn, "ClusterRegEnumValue function". Silent there: a null buffer for the name, the codes. */
DWORD WINAPI ClusterRegEnumValue(HKEY hKey, DWORD dwIndex, LPWSTR lpszValueName, LPDWORD lpcchValueName,
                                 LPDWORD lpdwType, LPBYTE lpData, LPDWORD lpcbData);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_REG_ENUM_VALUE)(HKEY hKey, DWORD dwIndex, LPWSTR lpszValueName,
                                                       LPDWORD lpcchValueName, LPDWORD lpdwType,
                                                       LPBYTE lpData, LPDWORD lpcbData);

/* ---- security descriptors ---------------------------------------------------------------------------------------- */

/* Parts of the security descriptor of a key: its own, that of the nearest key above that has one, or else one that lets
 * administrators and the system do everything.
 *   hKey                    needs READ_CONTROL, which KEY_READ has.
 *   RequestedInformation    OWNER_, GROUP_, DACL_ and SACL_SECURITY_INFORMATION together; at least one.
 *   pSecurityDescriptor     receives a self-relative descriptor with these parts; null: only the size is stored.
 *   lpcbSecurityDescriptor  bytes. In: capacity. Out: size of the descriptor. Not null.
 * Returns ERROR_SUCCESS, ERROR_INSUFFICIENT_BUFFER (122: null or too small; size is set, the buffer unchanged),
 * ERROR_INVALID_PARAMETER or an error of the list above.
 * Source: Microsoft Learn, "ClusterRegGetKeySecurity function". Silent there: the code of a small buffer; ours is that
 * of RegGetKeySecurity. */
LONG WINAPI ClusterRegGetKeySecurity(HKEY hKey, SECURITY_INFORMATION RequestedInformation,
                                     PSECURITY_DESCRIPTOR pSecurityDescriptor, LPDWORD lpcbSecurityDescriptor);
typedef LONG(WINAPI *PCLUSAPI_CLUSTER_REG_GET_KEY_SECURITY)(HKEY hKey, SECURITY_INFORMATION RequestedInformation,
                                                            PSECURITY_DESCRIPTOR pSecurityDescriptor,
                                                            LPDWORD lpcbSecurityDescriptor);

/* Gives a key a security descriptor of its own: what it had, with these parts replaced. It is kept and told, and not
 * enforced.
 *   hKey                 any rights, of a cluster handle that may change something.
 *   SecurityInformation  which parts; at least one.
 *   pSecurityDescriptor  absolute or self-relative, with all that its pointers or offsets name. Not null; stays the
 *                        caller's.
 * Returns ERROR_SUCCESS or an error of the list above, ERROR_INVALID_PARAMETER (also for a descriptor with
 * another revision, an owner or group that is asked for and not there, a SID or ACL that is none).
 * Source: Microsoft Learn, "ClusterRegSetKeySecurity function". Silent there: the codes. */
LONG WINAPI ClusterRegSetKeySecurity(HKEY hKey, SECURITY_INFORMATION SecurityInformation,
                                     PSECURITY_DESCRIPTOR pSecurityDescriptor);
typedef LONG(WINAPI *PCLUSAPI_CLUSTER_REG_SET_KEY_SECURITY)(HKEY hKey, SECURITY_INFORMATION SecurityInformation,
                                                            PSECURITY_DESCRIPTOR pSecurityDescriptor);

/* ClusterRegSetKeySecurity with a reason for the log; may be null. Source: SDK header; no page. */
LONG WINAPI ClusterRegSetKeySecurityEx(HKEY hKey, SECURITY_INFORMATION SecurityInformation,
                                       PSECURITY_DESCRIPTOR pSecurityDescriptor, LPCWSTR lpszReason);
typedef LONG(WINAPI *PCLUSAPI_CLUSTER_REG_SET_KEY_SECURITY_EX)(HKEY hKey, SECURITY_INFORMATION SecurityInformation,
                                                               PSECURITY_DESCRIPTOR pSecurityDescriptor,
                                                               LPCWSTR lpszReason);

/* ---- batches of changes ------------------------------------------------------------------------------------------ */

/* Begins a batch: commands that happen all together or not at all, when it is closed.
 *   hKey        needs KEY_SET_VALUE and KEY_CREATE_SUB_KEY. What the batch names is relative to it. It may be closed
 *               before.
 *   pHREGBATCH  receives the batch, to be closed with ClusterRegCloseBatch or ClusterRegCloseBatchEx.
 * Returns ERROR_SUCCESS, ERROR_INVALID_PARAMETER (a null pointer or a null key) or an error of the list above.
 * Source: Microsoft Learn, "ClusterRegCreateBatch function", which calls the key optional. */
LONG WINAPI ClusterRegCreateBatch(HKEY hKey, HREGBATCH *pHREGBATCH);
typedef LONG(WINAPI *PCLUSAPI_CLUSTER_REG_CREATE_BATCH)(HKEY hKey, HREGBATCH *pHREGBATCH);

/* Adds a command to a batch; nothing happens yet.
 *   hRegBatch  from ClusterRegCreateBatch.
 *   dwCommand  CLUSREG_SET_VALUE, CLUSREG_DELETE_VALUE: of the key that CLUSREG_CREATE_KEY has named last, or else of
 *              the batch's key. Deleting one that is not there is no failure.
 *              CLUSREG_CREATE_KEY: opens or makes it, with all above it. CLUSREG_DELETE_KEY: deletes it with all below
 *              it, if it is there; commands about values need a CLUSREG_CREATE_KEY after it.
 *              CLUSREG_CONDITION_EXISTS to _KEY_NOT_EXISTS: the batch fails when it does not hold at this place.
 *   wzName     of the value, or path of the key relative to the batch's key; null: empty. Copied. In a condition about
 *              a value also key\value: what is behind the last backslash is a value of that key, relative to the
 *              batch's.
 *   dwOptions  type of the value that is set, or that one is compared with; else ignored.
 *   lpData     data that is set, or compared with; may be null when cbData is 0. Copied. Else ignored.
 *   cbData     bytes; at most 4 MiB.
 * Values of one type are compared as numbers (REG_DWORD of 4 and REG_QWORD of 8 bytes) or byte by byte; of different
 * types they are unequal, and neither is greater. Of a value that is not there only CLUSREG_CONDITION_NOT_EXISTS holds.
 * Returns ERROR_SUCCESS; on failure the batch is as it was:
 *   ERROR_INVALID_HANDLE       no batch; also null
 *   ERROR_INVALID_FUNCTION     another command, CLUSREG_SET_KEY_SECURITY and CLUSREG_CONTROL_COMMAND among them
 *   ERROR_INVALID_PARAMETER    null data; a value after CLUSREG_DELETE_KEY
 *   ERROR_INVALID_NAME         an unpaired surrogate, no terminator
 *   ERROR_NO_SYSTEM_RESOURCES  more than 16,000 commands, 6 MiB of names and data together, or 4 MiB of data
 * Other mistakes in names are found when the batch is closed.
 * Source: Microsoft Learn, "ClusterRegBatchAddCommand function" and "CLUSTER_REG_COMMAND enumeration". Silent there:
 * all of the conditions but their names, limits, the codes. */
LONG WINAPI ClusterRegBatchAddCommand(HREGBATCH hRegBatch, CLUSTER_REG_COMMAND dwCommand, LPCWSTR wzName,
                                      DWORD dwOptions, VOID const *lpData, DWORD cbData);
typedef LONG(WINAPI *PCLUSTER_REG_BATCH_ADD_COMMAND)(HREGBATCH hRegBatch, CLUSTER_REG_COMMAND dwCommand,
                                                     LPCWSTR wzName, DWORD dwOptions, VOID const *lpData,
                                                     DWORD cbData);

/* Ends a batch. The handle is gone whatever comes of it.
 *   hRegBatch            from ClusterRegCreateBatch.
 *   bCommit              TRUE: the commands happen now; FALSE: never.
 *   failedCommandNumber  receives the command that was to blame, from 0, or -1 when it was none of them, as with every
 *                        error that comes before the first; unchanged when all is well; may be null.
 * Returns ERROR_SUCCESS, or an error, and nothing has happened:
 *   ERROR_INVALID_HANDLE     no batch; also null
 *   ERROR_CLUSTER_DATABASE_UPDATE_CONDITION_FAILED (5986)
 *   ERROR_ACCESS_DENIED      a key of the cluster itself or of an object would come or go, or a value change by which the
 *                            cluster finds its parts
 *   ERROR_INVALID_PARAMETER  a name that is too long; a condition about a value after CLUSREG_DELETE_KEY
 *   ERROR_BAD_PATHNAME, ERROR_INVALID_NAME
 *   ERROR_NO_SYSTEM_RESOURCES, with -1: more than one transaction takes, 16,000 keys and apart values that change. A key
 *                            that is deleted counts for more when it has apart values, a descriptor or subkeys
 *   ERROR_KEY_DELETED, RPC_S_SERVER_UNAVAILABLE and what else the list above has, with -1
 * Handles of a key that a batch deletes and makes again go on with the new one.
 * Source: Microsoft Learn, "ClusterRegCloseBatch function". Silent there: whether all happens or nothing; codes. */
LONG WINAPI ClusterRegCloseBatch(HREGBATCH hRegBatch, BOOL bCommit, INT *failedCommandNumber);
typedef LONG(WINAPI *PCLUSTER_REG_CLOSE_BATCH)(HREGBATCH hRegBatch, BOOL bCommit, INT *failedCommandNumber);

/* Commits a batch, as ClusterRegCloseBatch with TRUE.
 *   flags  0 or CLUSREG_DATABASE_SYNC_WRITE_TO_ALL_NODES, which changes nothing: what is committed is written. Others:
 *          ERROR_INVALID_PARAMETER, and the batch stays open.
 * Source: Microsoft Learn, "ClusterRegCloseBatchEx function". Silent there: the flags. */
LONG WINAPI ClusterRegCloseBatchEx(HREGBATCH hRegBatch, DWORD flags, INT *failedCommandNumber);

/* ---- batches of reads -------------------------------------------------------------------------------------------- */

/* Begins a batch of reads, all of one moment.
 *   hKey            needs KEY_QUERY_VALUE. May be closed before the batch.
 *   phRegReadBatch  receives the batch, to be closed with ClusterRegCloseReadBatch or ClusterRegCloseReadBatchEx.
 * Returns ERROR_SUCCESS, ERROR_INVALID_PARAMETER or an error of the list above.
 * Source: Microsoft Learn, "ClusterRegCreateReadBatch function". */
LONG WINAPI ClusterRegCreateReadBatch(HKEY hKey, HREGREADBATCH *phRegReadBatch);
typedef LONG(WINAPI *PCLUSTER_REG_CREATE_READ_BATCH)(HKEY hKey, HREGREADBATCH *phRegReadBatch);

/* Adds a value to read.
 *   wzSubkeyName  path of its key below that of the batch; empty or null: the key itself. Copied.
 *   wzValueName   empty or null: the default value. Copied.
 * Returns ERROR_SUCCESS, ERROR_INVALID_HANDLE, ERROR_INVALID_NAME, ERROR_NO_SYSTEM_RESOURCES (more than 8,000
 * commands, or 8 MiB of names).
 * Source: Microsoft Learn, "ClusterRegReadBatchAddCommand function". Silent there: limits, the codes. */
LONG WINAPI ClusterRegReadBatchAddCommand(HREGREADBATCH hRegReadBatch, LPCWSTR wzSubkeyName, LPCWSTR wzValueName);
typedef LONG(WINAPI *PCLUSTER_REG_READ_BATCH_ADD_COMMAND)(HREGREADBATCH hRegReadBatch, LPCWSTR wzSubkeyName,
                                                          LPCWSTR wzValueName);

/* Reads, and ends the batch: its handle is gone, except after ERROR_INVALID_PARAMETER.
 *   phRegReadBatchReply  receives the reply, to be closed with ClusterRegCloseReadBatchReply. Not null.
 * Returns ERROR_SUCCESS, also when single values cannot be read; ERROR_INVALID_PARAMETER, ERROR_NO_SYSTEM_RESOURCES
 * (more than 8 MiB of names, or 64 MiB of data in the reply) or an error of the list above.
 * Source: Microsoft Learn, "ClusterRegCloseReadBatch function". Silent there: the codes. */
LONG WINAPI ClusterRegCloseReadBatch(HREGREADBATCH hRegReadBatch, HREGREADBATCHREPLY *phRegReadBatchReply);
typedef LONG(WINAPI *PCLUSTER_REG_CLOSE_READ_BATCH)(HREGREADBATCH hRegReadBatch,
                                                    HREGREADBATCHREPLY *phRegReadBatchReply);

/* ClusterRegCloseReadBatch with flags.
 *   flags  0 or CLUSREG_DATABASE_ISOLATE_READ, which changes nothing: a batch always reads one moment. Others:
 *          ERROR_INVALID_PARAMETER.
 * Source: SDK header; no page. */
LONG WINAPI ClusterRegCloseReadBatchEx(HREGREADBATCH hRegReadBatch, DWORD flags,
                                       HREGREADBATCHREPLY *phRegReadBatchReply);
typedef LONG(WINAPI *PCLUSTER_REG_CLOSE_READ_BATCH_EX)(HREGREADBATCH hRegReadBatch, DWORD flags,
                                                       HREGREADBATCHREPLY *phRegReadBatchReply);

/* The next answer, in the order of the commands.
 *   pBatchCommand  Command: CLUSREG_READ_VALUE with type in dwOptions and data in lpData and cbData, or
 *                  CLUSREG_READ_ERROR with the error in dwOptions (ERROR_FILE_NOT_FOUND: no such key or value) and no
 *                  data. wzSubkeyName and wzValueName as they were asked for, never null. The pointers live until the
 *                  reply is closed.
 * Returns ERROR_SUCCESS, ERROR_NO_MORE_ITEMS (nothing is stored), ERROR_INVALID_HANDLE, ERROR_INVALID_PARAMETER.
 * Threads that share a reply get each answer once.
 * Source: Microsoft Learn, "ClusterRegReadBatchReplyNextCommand function". Silent there: where the error stands, the
 * end. */
LONG WINAPI ClusterRegReadBatchReplyNextCommand(HREGREADBATCHREPLY hRegReadBatchReply,
                                                CLUSTER_READ_BATCH_COMMAND *pBatchCommand);
typedef LONG(WINAPI *PCLUSTER_REG_READ_BATCH_REPLY_NEXT_COMMAND)(HREGREADBATCHREPLY hRegReadBatchReply,
    CLUSTER_READ_BATCH_COMMAND *pBatchCommand);

/* Closes a reply; what its answers point to is gone. Returns ERROR_SUCCESS or ERROR_INVALID_HANDLE.
 * Source: Microsoft Learn, "ClusterRegCloseReadBatchReply function". */
LONG WINAPI ClusterRegCloseReadBatchReply(HREGREADBATCHREPLY hRegReadBatchReply);
typedef LONG(WINAPI *PCLUSTER_REG_CLOSE_READ_BATCH_REPLY)(HREGREADBATCHREPLY hRegReadBatchReply);

/* ---- notifications of batches ------------------------------------------------------------------------------------ */

/* Opens a port that is told of every batch that is committed from now on and changes the key or what is below it, by
 * any process. Changes that are no batch are not told.
 *   hKey               needs KEY_NOTIFY. May be closed; the port follows the name, also when the key goes and comes
 *                      again.
 *   phBatchNotifyPort  receives the port, to be closed with ClusterRegCloseBatchNotifyPort.
 * Returns ERROR_SUCCESS, ERROR_INVALID_PARAMETER (a null pointer or a null key) or an error of the list above.
 * Source: Microsoft Learn, "ClusterRegCreateBatchNotifyPort function". Silent there: the codes. */
LONG WINAPI ClusterRegCreateBatchNotifyPort(HKEY hKey, HREGBATCHPORT *phBatchNotifyPort);
typedef LONG(WINAPI *PCLUSTER_REG_CREATE_BATCH_NOTIFY_PORT)(HKEY hKey, HREGBATCHPORT *phBatchNotifyPort);

/* Closes a port. Who waits at it gets ERROR_NO_MORE_ITEMS; its notifications stay. Returns ERROR_SUCCESS or
 * ERROR_INVALID_HANDLE.
 * Source: Microsoft Learn, "ClusterRegCloseBatchNotifyPort function". */
LONG WINAPI ClusterRegCloseBatchNotifyPort(HREGBATCHPORT hBatchNotifyPort);
typedef LONG(WINAPI *PCLUSTER_REG_CLOSE_BATCH_NOTIFY_PORT)(HREGBATCHPORT hBatchNotifyPort);

/* The next batch, in the order in which they were committed. Waits for it, without an end.
 *   phBatchNotification  receives a notification, to be closed with ClusterRegBatchCloseNotification.
 * Returns ERROR_SUCCESS, ERROR_INVALID_PARAMETER,
 *   ERROR_INVALID_HANDLE          no port; ERROR_NO_MORE_ITEMS if it was closed meanwhile
 *   ERROR_NOTIFY_ENUM_DIR (1022)  so many changes have not been fetched (100,000, or 64 MiB) that some are forgotten:
 *                                 read the registry anew; the port goes on from now
 *   RPC_S_SERVER_UNAVAILABLE      the cluster was destroyed, or the connection was lost and a batch may be missing
 * Threads that share a port get each batch once.
 * Source: Microsoft Learn, "ClusterRegGetBatchNotification function", which speaks of all changes since the last call;
 * ours tells one batch at a time. Silent there: the codes. */
LONG WINAPI ClusterRegGetBatchNotification(HREGBATCHPORT hBatchNotify, HREGBATCHNOTIFICATION *phBatchNotification);
typedef LONG(WINAPI *PCLUSTER_REG_GET_BATCH_NOTIFICATION)(HREGBATCHPORT hBatchNotify,
                                                          HREGBATCHNOTIFICATION *phBatchNotification);

/* The next command of a batch.
 *   pBatchCommand  Command and wzName as they were added, names of keys relative to the port's key; dwOptions is the
 *                  type of a value; lpData and cbData are data that was set. Before each value that was replaced or
 *                  deleted stands CLUSREG_VALUE_DELETED with the value as it was; CLUSREG_DELETE_VALUE has it too.
 *                  lpData is null when there is no data. Values whose key was not named in the batch, or not below the
 *                  port's key, have a CLUSREG_CREATE_KEY before them. That the port's key is deleted, by itself or with one
 *                  above, has an empty name. Conditions are not told. The pointers live until the notification is
 *                  closed.
 * Returns ERROR_SUCCESS, ERROR_NO_MORE_ITEMS (nothing is stored), ERROR_INVALID_HANDLE, ERROR_INVALID_PARAMETER.
 * Source: Microsoft Learn, "ClusterRegBatchReadCommand function" and "CLUSTER_REG_COMMAND enumeration". Silent there:
 * the end. */
LONG WINAPI ClusterRegBatchReadCommand(HREGBATCHNOTIFICATION hBatchNotification,
                                       CLUSTER_BATCH_COMMAND *pBatchCommand);
typedef LONG(WINAPI *PCLUSTER_REG_BATCH_READ_COMMAND)(HREGBATCHNOTIFICATION hBatchNotification,
                                                      CLUSTER_BATCH_COMMAND *pBatchCommand);

/* Closes a notification; what its commands point to is gone. Returns ERROR_SUCCESS or ERROR_INVALID_HANDLE.
 * Source: Microsoft Learn, "ClusterRegBatchCloseNotification function". */
LONG WINAPI ClusterRegBatchCloseNotification(HREGBATCHNOTIFICATION hBatchNotification);
typedef LONG(WINAPI *PCLUSTER_REG_BATCH_CLOSE_NOTIFICATION)(HREGBATCHNOTIFICATION hBatchNotification);

#if !defined(_WIN32)
#pragma GCC visibility pop
#endif

#if defined(__cplusplus)
}
#endif

#endif /* CLUSAPI_REGISTRY_H */

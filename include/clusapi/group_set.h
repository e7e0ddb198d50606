/* Group sets, dependencies between groups, and affinity rules: which groups start before others, and which of them run
 * on the same node or on different ones. */
#ifndef CLUSAPI_GROUP_SET_H
#define CLUSAPI_GROUP_SET_H

#include "group.h"

#if defined(__cplusplus)
extern "C" {
#endif

/* ---- constants ------------------------------------------------------------------------------------------------ */

#define CLUSTER_AVAILABILITY_SET_CONFIG_V1 1

/* Property StartupSetting of a group set: when it is ready for those who depend on it. Without virtual machines that
 * tell of themselves the last two are as good as ONLINE. */
#define GROUPSET_READY_SETTING_DELAY             1 /* its groups have been online for StartupDelay seconds */
#define GROUPSET_READY_SETTING_ONLINE            2
#define GROUPSET_READY_SETTING_OS_HEARTBEAT      3
#define GROUPSET_READY_SETTING_APPLICATION_READY 4

/* Read-only property StatusInformation of a group set. */
#define CLUSGROUPSET_STATUS_GROUPS_PENDING    0x00000001
#define CLUSGROUPSET_STATUS_GROUPS_ONLINE     0x00000002
#define CLUSGROUPSET_STATUS_OS_HEARTBEAT      0x00000004
#define CLUSGROUPSET_STATUS_APPLICATION_READY 0x00000008

/* ---- enumerations --------------------------------------------------------------------------------------------- */

/* Where the groups of a rule run. A node without a fault domain is one by itself. */
typedef enum CLUS_AFFINITY_RULE_TYPE {
  CLUS_AFFINITY_RULE_NONE                   = 0,
  CLUS_AFFINITY_RULE_SAME_FAULT_DOMAIN      = 1,
  CLUS_AFFINITY_RULE_SAME_NODE              = 2,
  CLUS_AFFINITY_RULE_DIFFERENT_FAULT_DOMAIN = 3,
  CLUS_AFFINITY_RULE_DIFFERENT_NODE         = 4,
  CLUS_AFFINITY_RULE_MIN                    = 0,
  CLUS_AFFINITY_RULE_MAX                    = 4
} CLUS_AFFINITY_RULE_TYPE;

/* ---- structures ----------------------------------------------------------------------------------------------- */

typedef struct CLUSTER_AVAILABILITY_SET_CONFIG {
  DWORD dwVersion; /* CLUSTER_AVAILABILITY_SET_CONFIG_V1 */
  DWORD dwUpdateDomains;
  DWORD dwFaultDomains;
  BOOL  bReserveSpareNode;
} CLUSTER_AVAILABILITY_SET_CONFIG, *PCLUSTER_AVAILABILITY_SET_CONFIG;

#if !defined(_WIN32)
#pragma GCC visibility push(default)
#endif

/* ---- group sets ----------------------------------------------------------------------------------------------- */

/* Makes a group set, without groups, and opens it.
 *   groupSetName  UTF-16, 1 to 260 characters that can be seen; unique among the sets of the cluster in any case.
 * Returns a handle to be closed with CloseClusterGroupSet, or null; GetLastError:
 *   ERROR_OBJECT_ALREADY_EXISTS (5010: there is one of this name), ERROR_INVALID_NAME (123: empty, too long, characters
 *   that are not seen, no UTF-16), ERROR_INVALID_PARAMETER (null name), ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (a
 *   handle for reading), RPC_S_SERVER_UNAVAILABLE (the cluster was destroyed), ERROR_INVALID_STATE (5023: it is still
 *   being created), ERROR_NOT_ENOUGH_MEMORY
 * From any thread. Source: Microsoft Learn, "CreateClusterGroupSet function"; MS-CMRP, ApiCreateGroupSet. */
HGROUPSET WINAPI CreateClusterGroupSet(HCLUSTER hCluster, LPCWSTR groupSetName);
typedef HGROUPSET(WINAPI *PCLUSAPI_CREATE_CLUSTER_GROUP_GROUPSET)(HCLUSTER hCluster, LPCWSTR groupSetName);

/* Makes an availability set: a group set that gives each of its groups a fault domain and an update domain, which stand
 * in the group's properties FaultDomain and UpdateDomain.
 *   lpAvailabilitySetName    as the name of CreateClusterGroupSet.
 *   pAvailabilitySetConfig   dwVersion 1; dwUpdateDomains and dwFaultDomains, how many there are, at least 1 of each;
 *                            bReserveSpareNode is kept. Not null.
 * Returns and errors as CreateClusterGroupSet; ERROR_INVALID_PARAMETER also for the configuration.
 * Source: the SDK header; there is no page. */
HGROUPSET WINAPI CreateClusterAvailabilitySet(HCLUSTER hCluster, LPCWSTR lpAvailabilitySetName,
                                              PCLUSTER_AVAILABILITY_SET_CONFIG pAvailabilitySetConfig);
typedef HGROUPSET(WINAPI *PCLUSAPI_CREATE_CLUSTER_AVAILABILITY_SET)(HCLUSTER hCluster, LPCWSTR lpAvailabilitySetName,
    PCLUSTER_AVAILABILITY_SET_CONFIG pAvailabilitySetConfig);

/* Opens a group set, also an availability set, by its name in any case or by its id (the name of its key in the
 * registry). The handle has the access of the cluster's.
 * Returns a handle to be closed with CloseClusterGroupSet, or null; GetLastError: ERROR_GROUPSET_NOT_FOUND (5992),
 * ERROR_INVALID_PARAMETER (null name), ERROR_INVALID_NAME, ERROR_INVALID_HANDLE, RPC_S_SERVER_UNAVAILABLE,
 * ERROR_NOT_ENOUGH_MEMORY. Source: Microsoft Learn, "OpenClusterGroupSet function". Silent there: ids. */
HGROUPSET WINAPI OpenClusterGroupSet(HCLUSTER hCluster, LPCWSTR lpszGroupSetName);
typedef HGROUPSET(WINAPI *PCLUSAPI_OPEN_CLUSTER_GROUP_GROUPSET)(HCLUSTER hCluster, LPCWSTR lpszGroupSetName);

/* Closes a group set. Returns TRUE, or FALSE with ERROR_INVALID_HANDLE as the last error.
 * Source: Microsoft Learn, "CloseClusterGroupSet function". */
BOOL WINAPI CloseClusterGroupSet(HGROUPSET hGroupSet);
typedef BOOL(WINAPI *PCLUSAPI_CLOSE_CLUSTER_GROUP_GROUPSET)(HGROUPSET hGroupSet);

/* A new handle of the cluster that a group set belongs to, with the access of the one it was opened with.
 * Returns a handle to be closed with CloseCluster, or null; GetLastError: ERROR_INVALID_HANDLE,
 * RPC_S_SERVER_UNAVAILABLE, ERROR_NOT_ENOUGH_MEMORY. Source: Microsoft Learn, "GetClusterFromGroupSet function". */
HCLUSTER WINAPI GetClusterFromGroupSet(HGROUPSET hGroupSet);
typedef HCLUSTER(WINAPI *PCLUSAPI_GET_CLUSTER_FROM_GROUP_GROUPSET)(HGROUPSET hGroupSet);

/* Deletes a group set that has no groups, and on which nothing depends. The handle stays to be closed.
 * Returns ERROR_SUCCESS, ERROR_DIR_NOT_EMPTY (145: it is in use), ERROR_GROUPSET_NOT_AVAILABLE (5991: it is gone),
 * ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (a handle for reading), RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE. Ex:
 * the reason goes to the log. Source: Microsoft Learn, "DeleteClusterGroupSet function". Silent there: the codes; 145
 * is that of a group with resources in MS-CMRP. */
DWORD WINAPI DeleteClusterGroupSet(HGROUPSET hGroupSet);
typedef DWORD(WINAPI *PCLUSAPI_DELETE_CLUSTER_GROUP_GROUPSET)(HGROUPSET hGroupSet);
DWORD WINAPI DeleteClusterGroupSetEx(HGROUPSET hGroupSet, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_DELETE_CLUSTER_GROUP_GROUPSET_EX)(HGROUPSET hGroupSet, LPCWSTR lpszReason);

/* Puts a group into a set, at its end. In an availability set it gets the domains with the fewest groups.
 *   hGroup  a group of the same cluster that is in no set.
 * Returns ERROR_SUCCESS, ERROR_OBJECT_ALREADY_EXISTS (5010: in another set), ERROR_CIRCULAR_DEPENDENCY (1059: it would
 * wait for itself), ERROR_GROUPSET_NOT_AVAILABLE (5991), ERROR_GROUP_NOT_AVAILABLE (they are gone), ERROR_INVALID_PARAMETER
 * (of two clusters), ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (one of the handles is for reading),
 * RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE.
 * Source: Microsoft Learn, "ClusterAddGroupToGroupSet function". Silent there: the codes. */
DWORD WINAPI ClusterAddGroupToGroupSet(HGROUPSET hGroupSet, HGROUP hGroup);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_ADD_GROUP_TO_GROUP_GROUPSET)(HGROUPSET hGroupSet, HGROUP hGroup);

/* The same for an availability set, into domains of the caller's choice, each from 0 and below the number that the set
 * was made with. ERROR_INVALID_PARAMETER: there is no such domain, or the set is no availability set. Ex: the reason
 * goes to the log. Source: the SDK header; there is no page. */
DWORD WINAPI ClusterAddGroupToGroupSetWithDomains(HGROUPSET hGroupSet, HGROUP hGroup, DWORD faultDomain,
                                                  DWORD updateDomain);
DWORD WINAPI ClusterAddGroupToGroupSetWithDomainsEx(HGROUPSET hGroupSet, HGROUP hGroup, DWORD faultDomain,
                                                    DWORD updateDomain, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_ADD_GROUP_TO_GROUPSET_WITH_DOMAINS_EX)(HGROUPSET hGroupSet, HGROUP hGroup,
                                                                              DWORD faultDomain, DWORD updateDomain,
                                                                              LPCWSTR lpszReason);

/* Takes a group out of the set it is in.
 * Returns ERROR_SUCCESS, also when it is in none; ERROR_GROUP_NOT_AVAILABLE (it is gone), ERROR_INVALID_HANDLE,
 * ERROR_ACCESS_DENIED (a handle for reading), RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE. Ex: the reason goes to the
 * log. Source: Microsoft Learn, "ClusterRemoveGroupFromGroupSet function". */
DWORD WINAPI ClusterRemoveGroupFromGroupSet(HGROUP hGroup);
DWORD WINAPI ClusterRemoveGroupFromGroupSetEx(HGROUP hGroup, LPCWSTR lpszReason);
/* The SDK gives these types parameters that the functions do not have: do not call the functions through them. */
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_REMOVE_GROUP_FROM_GROUP_GROUPSET)(HGROUPSET hGroupSet, HGROUP hGroup);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_REMOVE_GROUP_FROM_GROUPSET)(HGROUPSET hGroupSet);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_REMOVE_GROUP_FROM_GROUPSET_EX)(HGROUPSET hGroupSet, LPCWSTR lpszReason);

/* The group sets of a cluster by name, as they are now.
 * Returns a list to be closed with ClusterGroupSetCloseEnum, or null; GetLastError: ERROR_INVALID_HANDLE,
 * RPC_S_SERVER_UNAVAILABLE, ERROR_NOT_ENOUGH_MEMORY.
 * Source: Microsoft Learn, "ClusterGroupSetOpenEnum function". Silent there: the order, whether it is a snapshot. */
HGROUPSETENUM WINAPI ClusterGroupSetOpenEnum(HCLUSTER hCluster);

/* How many there are in the list; 0 with ERROR_INVALID_HANDLE as the last error.
 * Source: Microsoft Learn, "ClusterGroupSetGetEnumCount function". */
DWORD WINAPI ClusterGroupSetGetEnumCount(HGROUPSETENUM hGroupSetEnum);

/* One of a list.
 *   dwIndex    from 0.
 *   lpszName   receives its name, UTF-16 with its terminator; null: only the length is stored (ERROR_MORE_DATA).
 *   lpcchName  characters, not bytes. In: capacity with the terminator. Out: length without it. Not null.
 * Returns ERROR_SUCCESS, ERROR_NO_MORE_ITEMS (behind the end), ERROR_MORE_DATA, ERROR_INVALID_PARAMETER,
 * ERROR_INVALID_HANDLE. From any thread. Source: Microsoft Learn, "ClusterGroupSetEnum function". */
DWORD WINAPI ClusterGroupSetEnum(HGROUPSETENUM hGroupSetEnum, DWORD dwIndex, LPWSTR lpszName, LPDWORD lpcchName);

/* Closes a list. Returns ERROR_SUCCESS or ERROR_INVALID_HANDLE.
 * Source: Microsoft Learn, "ClusterGroupSetCloseEnum function". */
DWORD WINAPI ClusterGroupSetCloseEnum(HGROUPSETENUM hGroupSetEnum);

/* ---- dependencies --------------------------------------------------------------------------------------------- */

/* A group does not start before what it depends on is online or ready: groups and sets of its own, and those of the set
 * it is in. Groups that are in no global set (property IsGlobal) wait for all that are. Starting a group starts its
 * providers, and nothing goes offline with what it depends on.
 *
 * All functions that add and remove return ERROR_SUCCESS or
 *   ERROR_GROUP_NOT_AVAILABLE (5012), ERROR_GROUPSET_NOT_AVAILABLE (5991)  one of both is gone
 *   ERROR_INVALID_PARAMETER (87)                                       they are of two clusters
 *   ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (one of the handles is for reading), RPC_S_SERVER_UNAVAILABLE (the
 *   cluster was destroyed), ERROR_INVALID_STATE (5023: it is still being created)
 * The forms with a reason write it to the log. From any thread. */

/* One group depends on another.
 * Also: ERROR_DEPENDENCY_ALREADY_EXISTS (5003), ERROR_INVALID_PARAMETER (the provider waits for the dependent).
 * Source: Microsoft Learn, "AddClusterGroupDependency function". Silent there: the codes. */
DWORD WINAPI AddClusterGroupDependency(HGROUP hDependentGroup, HGROUP hProviderGroup);
typedef DWORD(WINAPI *PCLUSAPI_ADD_CLUSTER_GROUP_DEPENDENCY)(HGROUP hDependentGroup, HGROUP hProviderGroup);
DWORD WINAPI AddClusterGroupDependencyEx(HGROUP hDependentGroup, HGROUP hProviderGroup, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_ADD_CLUSTER_GROUP_DEPENDENCY_EX)(HGROUP hDependentGroup, HGROUP hProviderGroup,
                                                                LPCWSTR lpszReason);

/* Also: ERROR_DEPENDENCY_NOT_FOUND (5002). Source: Microsoft Learn, "RemoveClusterGroupDependency function". */
DWORD WINAPI RemoveClusterGroupDependency(HGROUP hGroup, HGROUP hDependsOn);
typedef DWORD(WINAPI *PCLUSAPI_REMOVE_CLUSTER_GROUP_DEPENDENCY)(HGROUP hGroup, HGROUP hDependsOn);
DWORD WINAPI RemoveClusterGroupDependencyEx(HGROUP hGroup, HGROUP hDependsOn, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_REMOVE_CLUSTER_GROUP_DEPENDENCY_EX)(HGROUP hGroup, HGROUP hDependsOn,
                                                                   LPCWSTR lpszReason);

/* A group depends on a set, one at most.
 * Also: ERROR_DEPENDENCY_ALREADY_EXISTS (on this set, or on another one), ERROR_INVALID_PARAMETER (circular).
 * Source: Microsoft Learn, "AddClusterGroupToGroupSetDependency function". Silent there: the codes. */
DWORD WINAPI AddClusterGroupToGroupSetDependency(HGROUP hDependentGroup, HGROUPSET hProviderGroupSet);
typedef DWORD(WINAPI *PCLUSAPI_ADD_CLUSTER_GROUP_TO_GROUP_GROUPSET_DEPENDENCY)(HGROUP hDependentGroup,
    HGROUPSET hProviderGroupSet);
DWORD WINAPI AddClusterGroupToGroupSetDependencyEx(HGROUP hDependentGroup, HGROUPSET hProviderGroupSet,
                                                   LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_ADD_CLUSTER_GROUP_TO_GROUP_GROUPSET_DEPENDENCY_EX)(HGROUP hDependentGroup,
                                                                                  HGROUPSET hProviderGroupSet,
                                                                                  LPCWSTR lpszReason);

/* Also: ERROR_DEPENDENCY_NOT_FOUND. Source: Microsoft Learn, "RemoveClusterGroupToGroupSetDependency function". */
DWORD WINAPI RemoveClusterGroupToGroupSetDependency(HGROUP hGroup, HGROUPSET hDependsOn);
typedef DWORD(WINAPI *PCLUSAPI_REMOVE_CLUSTER_GROUP_TO_GROUP_GROUPSET_DEPENDENCY)(HGROUP hGroup,
    HGROUPSET hDependsOn);
DWORD WINAPI RemoveClusterGroupToGroupSetDependencyEx(HGROUP hGroup, HGROUPSET hDependsOn, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_REMOVE_CLUSTER_GROUP_TO_GROUP_GROUPSET_DEPENDENCY_EX)(HGROUP hGroup,
                                                                                     HGROUPSET hDependsOn,
                                                                                     LPCWSTR lpszReason);

/* A set, and so each of its groups, depends on another set, one at most.
 * Also: ERROR_DEPENDENCY_ALREADY_EXISTS (on this set, or on another one); ERROR_INVALID_PARAMETER: the provider waits
 * for the dependent, one of them has no groups, or the dependent is global and the provider is not.
 * Source: Microsoft Learn, "AddClusterGroupSetDependency function"; MS-CMRP, ApiAddGroupSetDependency. */
DWORD WINAPI AddClusterGroupSetDependency(HGROUPSET hDependentGroupSet, HGROUPSET hProviderGroupSet);
typedef DWORD(WINAPI *PCLUSAPI_ADD_CLUSTER_GROUP_GROUPSET_DEPENDENCY)(HGROUPSET hDependentGroupSet,
    HGROUPSET hProviderGroupSet);
DWORD WINAPI AddClusterGroupSetDependencyEx(HGROUPSET hDependentGroupSet, HGROUPSET hProviderGroupSet,
                                            LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_ADD_CLUSTER_GROUP_GROUPSET_DEPENDENCY_EX)(HGROUPSET hDependentGroupSet,
                                                                         HGROUPSET hProviderGroupSet,
                                                                         LPCWSTR lpszReason);

/* Also: ERROR_DEPENDENCY_NOT_FOUND. Source: Microsoft Learn, "RemoveClusterGroupSetDependency function". */
DWORD WINAPI RemoveClusterGroupSetDependency(HGROUPSET hGroupSet, HGROUPSET hDependsOn);
typedef DWORD(WINAPI *PCLUSAPI_REMOVE_CLUSTER_GROUP_GROUPSET_DEPENDENCY)(HGROUPSET hGroupSet, HGROUPSET hDependsOn);
DWORD WINAPI RemoveClusterGroupSetDependencyEx(HGROUPSET hGroupSet, HGROUPSET hDependsOn, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_REMOVE_CLUSTER_GROUP_GROUPSET_DEPENDENCY_EX)(HGROUPSET hGroupSet, HGROUPSET hDependsOn,
                                                                            LPCWSTR lpszReason);

/* Everything that a group depends on at once, instead of what it did.
 *   lpszDependencyExpression  UTF-16, at most 32,767 characters: names or ids of groups, or else of group sets, in
 *   square
 *                             brackets, with the word "and" between; round brackets count for nothing, and there is no
 *                             "or". Null, empty or blank: it depends on nothing any more.
 * Returns ERROR_SUCCESS, ERROR_INVALID_PARAMETER (malformed, circular), ERROR_GROUP_NOT_AVAILABLE (the group is gone),
 * ERROR_GROUP_NOT_FOUND (a name is that of none), ERROR_INVALID_NAME (no UTF-16, too long), ERROR_INVALID_HANDLE,
 * ERROR_ACCESS_DENIED, RPC_S_SERVER_UNAVAILABLE, ERROR_INVALID_STATE. Ex: the reason goes to the log.
 * Source: Microsoft Learn, "SetGroupDependencyExpression function"; MS-CMRP, ApiSetGroupDependencyExpression. */
DWORD WINAPI SetGroupDependencyExpression(HGROUP hGroup, LPCWSTR lpszDependencyExpression);
typedef DWORD(WINAPI *PCLUSAPI_SET_GROUP_DEPENDENCY_EXPRESSION)(HGROUP hGroup, LPCWSTR lpszDependencyExpression);
DWORD WINAPI SetGroupDependencyExpressionEx(HGROUP hGroup, LPCWSTR lpszDependencyExpression, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_SET_GROUP_DEPENDENCY_EXPRESSION_EX)(HGROUP hGroup, LPCWSTR lpszDependencyExpression,
                                                                   LPCWSTR lpszReason);

/* The same for a set, of sets. ERROR_GROUPSET_NOT_AVAILABLE: the set is gone; ERROR_GROUPSET_NOT_FOUND (5992): a name
 * is that of none; ERROR_INVALID_PARAMETER also as AddClusterGroupSetDependency returns it.
 * Source: Microsoft Learn, "SetClusterGroupSetDependencyExpression function"; MS-CMRP. */
DWORD WINAPI SetClusterGroupSetDependencyExpression(HGROUPSET hGroupSet, LPCWSTR lpszDependencyExprssion);
typedef DWORD(WINAPI *PCLUSAPI_SET_CLUSTER_GROUP_GROUPSET_DEPENDENCY_EXPRESSION)(HGROUPSET hGroupSet,
    LPCWSTR lpszDependencyExprssion);
DWORD WINAPI SetClusterGroupSetDependencyExpressionEx(HGROUPSET hGroupSet, LPCWSTR lpszDependencyExprssion,
                                                      LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_SET_CLUSTER_GROUP_GROUPSET_DEPENDENCY_EXPRESSION_EX)(HGROUPSET hGroupSet,
                                                                                    LPCWSTR lpszDependencyExprssion,
                                                                                    LPCWSTR lpszReason);

/* A set depends on one of another cluster, which lies in the same state folder.
 *   lpRemoteClusterName   UTF-16: of the cluster, or of a node or an address of it.
 *   lpRemoteGroupSetName  UTF-16: of its set, in any case. The dependency holds by these names.
 * Also: RPC_S_SERVER_UNAVAILABLE (1722: there is no such cluster), ERROR_GROUPSET_NOT_FOUND (5992: it has no such set),
 * ERROR_DEPENDENCY_ALREADY_EXISTS; ERROR_INVALID_PARAMETER: null, the own cluster, or as AddClusterGroupSetDependency
 * returns it. Source: the SDK header; there is no page. */
DWORD WINAPI AddCrossClusterGroupSetDependency(HGROUPSET hDependentGroupSet, LPCWSTR lpRemoteClusterName,
                                               LPCWSTR lpRemoteGroupSetName);
typedef DWORD(WINAPI *PCLUSAPI_ADD_CROSS_CLUSTER_GROUPSET_DEPENDENCY)(HGROUPSET hDependentGroupSet,
    LPCWSTR lpRemoteClusterName, LPCWSTR lpRemoteGroupSetName);

/* Also: ERROR_DEPENDENCY_NOT_FOUND. The other cluster and its set need not be there any more.
 * Source: the SDK header; there is no page. */
DWORD WINAPI RemoveCrossClusterGroupSetDependency(HGROUPSET hDependentGroupSet, LPCWSTR lpRemoteClusterName,
                                                  LPCWSTR lpRemoteGroupSetName);
typedef DWORD(WINAPI *PCLUSAPI_REMOVE_CROSS_CLUSTER_GROUPSET_DEPENDENCY)(HGROUPSET hDependentGroupSet,
    LPCWSTR lpRemoteClusterName, LPCWSTR lpRemoteGroupSetName);

/* ---- affinity rules ------------------------------------------------------------------------------------------- */

/* A rule says of its groups, those that run, where the others may run; a group may be in several, and all of them hold.
 * One whose property SoftAntiAffinity is set is only a wish when it keeps groups apart, as the group property
 * AntiAffinityClassNames is unless the cluster's ClusterEnforcedAntiAffinity is set. Where a group runs already no rule
 * moves it away.
 *
 * All functions take the name of a rule: UTF-16, in any case, or the id of the rule (the name of its key in the
 * registry). They return ERROR_SUCCESS or
 *   ERROR_NOT_FOUND (1168)          there is no such rule
 *   ERROR_INVALID_PARAMETER (87)    null name; a group of another cluster
 *   ERROR_INVALID_NAME (123)        no UTF-16, or no terminator within 1,024 characters
 *   ERROR_INVALID_HANDLE, ERROR_ACCESS_DENIED (a handle for reading), RPC_S_SERVER_UNAVAILABLE (the cluster was
 *   destroyed), ERROR_INVALID_STATE (5023: it is still being created)
 * From any thread. Source: the SDK header; there are no pages, but those of the commands of PowerShell. */

/* Makes a rule without groups.
 *   ruleName  1 to 260 characters that can be seen; unique among the rules of the cluster in any case.
 *   ruleType  a rule of type NONE says nothing. ERROR_INVALID_PARAMETER for what is no CLUS_AFFINITY_RULE_TYPE.
 * Also: ERROR_OBJECT_ALREADY_EXISTS (5010: there is one of this name), ERROR_INVALID_NAME for the name. */
DWORD WINAPI ClusterCreateAffinityRule(HCLUSTER hCluster, LPCWSTR ruleName, CLUS_AFFINITY_RULE_TYPE ruleType);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_CREATE_AFFINITY_RULE)(HCLUSTER hCluster, LPCWSTR ruleName,
                                                             CLUS_AFFINITY_RULE_TYPE ruleType);

/* Removes a rule, with groups or without. */
DWORD WINAPI ClusterRemoveAffinityRule(HCLUSTER hCluster, LPCWSTR ruleName);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_REMOVE_AFFINITY_RULE)(HCLUSTER hCluster, LPCWSTR ruleName);

/* Puts a group of the cluster into a rule. The group may run on, though the rule forbids it.
 * Also: ERROR_OBJECT_ALREADY_EXISTS (5010: it is in this rule), ERROR_GROUP_NOT_AVAILABLE (5012: it is gone). */
DWORD WINAPI ClusterAddGroupToAffinityRule(HCLUSTER hCluster, LPCWSTR ruleName, HGROUP hGroup);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_ADD_GROUP_TO_AFFINITY_RULE)(HCLUSTER hCluster, LPCWSTR ruleName,
    HGROUP hGroup);

/* Takes a group out of a rule. ERROR_NOT_FOUND also when it is not in it. */
DWORD WINAPI ClusterRemoveGroupFromAffinityRule(HCLUSTER hCluster, LPCWSTR ruleName, HGROUP hGroup);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_REMOVE_GROUP_FROM_AFFINITY_RULE)(HCLUSTER hCluster, LPCWSTR ruleName,
    HGROUP hGroup);

/* ---- control codes -------------------------------------------------------------------------------------------- */

/* Sends a control code to a group set. What each code takes, does and answers with: docs/reference/control-codes.md.
 *   hHostNode         the node that is to execute it, of the same cluster, or null: any.
 *   dwControlCode     CLUSCTL_GROUPSET_*.
 *   lpInBuffer        what the code takes, nInBufferSize bytes; null with 0.
 *   lpOutBuffer       receives what it answers with; null with 0: only the size is told, and that is a success.
 *   nOutBufferSize    bytes.
 *   lpBytesReturned   receives how many bytes the answer has, also with ERROR_MORE_DATA; may be null.
 * Returns ERROR_SUCCESS; ERROR_MORE_DATA: the buffer is too small, and unchanged; ERROR_INVALID_FUNCTION (1): there is no such
 * code for this kind of object, or it is not supported; ERROR_INVALID_DATA (13): the property list is malformed, or a value
 * has not the format of its property or is out of its range; ERROR_INSUFFICIENT_BUFFER (122): the list is longer than
 * nInBufferSize; RPC_X_BAD_STUB_DATA (1783): a null list; ERROR_INVALID_PARAMETER: another null buffer with a size, a host of another
 * cluster, a property that is not known or not to be set; ERROR_ACCESS_DENIED: a code that changes something, through a handle for
 * reading, also of the host; ERROR_INVALID_HANDLE, ERROR_GROUPSET_NOT_AVAILABLE, RPC_S_SERVER_UNAVAILABLE.
 * The form with a reason logs it.
 * Source: Microsoft Learn, "ClusterGroupSetControl function". Silent there: most codes. */
DWORD WINAPI ClusterGroupSetControl(HGROUPSET hGroupSet, HNODE hHostNode, DWORD dwControlCode, LPVOID lpInBuffer,
                                    DWORD cbInBufferSize, LPVOID lpOutBuffer, DWORD cbOutBufferSize,
                                    LPDWORD lpBytesReturned);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_GROUP_GROUPSET_CONTROL)(HGROUPSET hGroupSet, HNODE hHostNode,
                                                               DWORD dwControlCode, LPVOID lpInBuffer,
                                                               DWORD cbInBufferSize, LPVOID lpOutBuffer,
                                                               DWORD cbOutBufferSize,
                                                               LPDWORD lpBytesReturned);
DWORD WINAPI ClusterGroupSetControlEx(HGROUPSET hGroupSet, HNODE hHostNode, DWORD dwControlCode, LPVOID lpInBuffer,
                                      DWORD cbInBufferSize, LPVOID lpOutBuffer, DWORD cbOutBufferSize,
                                      LPDWORD lpBytesReturned, LPCWSTR lpszReason);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_GROUP_GROUPSET_CONTROL_EX)(HGROUPSET hGroupSet, HNODE hHostNode,
                                                                  DWORD dwControlCode, LPVOID lpInBuffer,
                                                                  DWORD cbInBufferSize, LPVOID lpOutBuffer,
                                                                  DWORD cbOutBufferSize, LPDWORD lpBytesReturned,
                                                                  LPCWSTR lpszReason);

/* Sends a control code to an affinity rule. What each code takes, does and answers with: docs/reference/control-codes.md.
 *   affinityRuleName  its name in any case, or its id; UTF-16.
 *   hHostNode         the node that is to execute it, of the same cluster, or null: any.
 *   dwControlCode     CLUSCTL_AFFINITYRULE_*.
 *   lpInBuffer        what the code takes, nInBufferSize bytes; null with 0.
 *   lpOutBuffer       receives what it answers with; null with 0: only the size is told, and that is a success.
 *   nOutBufferSize    bytes.
 *   lpBytesReturned   receives how many bytes the answer has, also with ERROR_MORE_DATA; may be null.
 * Returns ERROR_SUCCESS; ERROR_MORE_DATA: the buffer is too small, and unchanged; ERROR_INVALID_FUNCTION (1): there is no such
 * code for this kind of object, or it is not supported; ERROR_INVALID_DATA (13): the property list is malformed, or a value
 * has not the format of its property or is out of its range; ERROR_INSUFFICIENT_BUFFER (122): the list is longer than
 * nInBufferSize; RPC_X_BAD_STUB_DATA (1783): a null list; ERROR_INVALID_PARAMETER: another null buffer with a size, a host of another
 * cluster, a property that is not known or not to be set; ERROR_ACCESS_DENIED: a code that changes something, through a handle for
 * reading, also of the host; ERROR_INVALID_HANDLE, ERROR_NOT_FOUND, RPC_S_SERVER_UNAVAILABLE.
 * The form with a reason logs it.
 * Source: Microsoft Learn, "ClusterAffinityRuleControl function". Silent there: most codes. */
DWORD WINAPI ClusterAffinityRuleControl(HCLUSTER hCluster, LPCWSTR affinityRuleName, HNODE hHostNode,
                                        DWORD dwControlCode, LPVOID lpInBuffer, DWORD cbInBufferSize,
                                        LPVOID lpOutBuffer, DWORD cbOutBufferSize, LPDWORD lpBytesReturned);
typedef DWORD(WINAPI *PCLUSAPI_CLUSTER_AFFINITY_RULE_CONTROL)(HCLUSTER hCluster, LPCWSTR affinityRuleName,
                                                              HNODE hHostNode, DWORD dwControlCode,
                                                              LPVOID lpInBuffer, DWORD cbInBufferSize,
                                                              LPVOID lpOutBuffer, DWORD cbOutBufferSize,
                                                              LPDWORD lpBytesReturned);

#if !defined(_WIN32)
#pragma GCC visibility pop
#endif

#if defined(__cplusplus)
}
#endif

#endif /* CLUSAPI_GROUP_SET_H */

#pragma once
// Win32 error codes, mostly from MS-CMRP, with which a cluster refuses a request.
#include "base/error.hpp"

namespace clus::model::refusal {

// Errors for a handle whose object was deleted. Opening a deleted object by name returns a "not found" error instead.
inline constexpr Error kResourceGone = from_win32(5006);  // ERROR_RESOURCE_NOT_AVAILABLE
inline constexpr Error kGroupGone = from_win32(5012);     // ERROR_GROUP_NOT_AVAILABLE
inline constexpr Error kNetworkGone = from_win32(5035);   // ERROR_NETWORK_NOT_AVAILABLE
inline constexpr Error kNodeGone = from_win32(5036);      // ERROR_NODE_NOT_AVAILABLE

inline constexpr Error kSpecialGroup = from_win32(1372);    // ERROR_SPECIAL_GROUP: the group of a Cluster Shared Volume
inline constexpr Error kNotInThisGroup = from_win32(5928);  // ERROR_QUORUM_NOT_ALLOWED_IN_THIS_GROUP
inline constexpr Error kTreeTooDeep = from_win32(5929);     // ERROR_DEPENDENCY_TREE_TOO_COMPLEX
inline constexpr Error kShareOfNode = from_win32(5938);     // ERROR_FILE_SHARE_RESOURCE_CONFLICT
inline constexpr Error kAffinityConflict = from_win32(5971);  // ERROR_CLUSTER_AFFINITY_CONFLICT
inline constexpr Error kTypeNotSupported = from_win32(5079);  // ERROR_CLUSTER_RESTYPE_NOT_SUPPORTED
inline constexpr Error kNoAccessPoint = from_win32(5090);     // ERROR_NO_ADMIN_ACCESS_POINT
inline constexpr Error kWrongDisk = from_win32(34);           // ERROR_WRONG_DISK
inline constexpr Error kNameTooLong = from_win32(1743);       // RPC_S_STRING_TOO_LONG
inline constexpr Error kNoHigherVersion = from_win32(5973);   // ERROR_CLUSTER_UPGRADE_INCOMPATIBLE_VERSIONS

// Errors of a request that breaks a rule of the cluster. tests/data/refusals.tsv lists the source of each code.
inline constexpr Error kNotAllNodes = from_win32(5037);     // ERROR_ALL_NODES_NOT_AVAILABLE
inline constexpr Error kBadIpv6Address = from_win32(5911);  // ERROR_INVALID_CLUSTER_IPV6_ADDRESS
inline constexpr Error kBadIpv6Network = from_win32(5926);  // ERROR_CLUSTER_INVALID_IPV6_NETWORK
inline constexpr Error kClusterIsFull = from_win32(5934);   // ERROR_CLUSTER_MAX_NODES_IN_CLUSTER
inline constexpr Error kRolesFound = from_win32(5937);      // ERROR_NONCORE_GROUPS_FOUND
inline constexpr Error kBadEviction = from_win32(5939);     // ERROR_CLUSTER_EVICT_INVALID_REQUEST
inline constexpr Error kBadNodeWeight = from_win32(5954);   // ERROR_CLUSTER_INVALID_NODE_WEIGHT
inline constexpr Error kGroupQueued = from_win32(5959);     // ERROR_CLUSTER_GROUP_QUEUED
inline constexpr Error kQuorumIsForced = from_win32(5974);  // ERROR_CLUSTER_UPGRADE_FIX_QUORUM_NOT_SUPPORTED
inline constexpr Error kSpaceDegraded = from_win32(5987);   // ERROR_CLUSTER_SPACE_DEGRADED

// Errors for an unmet prerequisite, such as a network, the cluster service or a free computer account.
inline constexpr Error kNoNetworkPath = from_win32(53);          // ERROR_BAD_NETPATH
inline constexpr Error kNoClusterService = from_win32(1060);     // ERROR_SERVICE_DOES_NOT_EXIST
inline constexpr Error kUnsuitableNetwork = from_win32(5054);    // ERROR_CLUSTER_INVALID_NETWORK
inline constexpr Error kNoNetworkForAddress = from_win32(5894);  // ERROR_CLUSTER_NETWORK_NOT_FOUND_FOR_IP
inline constexpr Error kAccountExists = from_win32(5936);        // ERROR_CLUSTER_OBJECT_ALREADY_USED

}  // namespace clus::model::refusal

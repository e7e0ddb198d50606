#include "states.hpp"

namespace clusctl {

std::string state_name(CLUSTER_NODE_STATE state) {
  switch (state) {
    case ClusterNodeUp:
      return "Up";
    case ClusterNodeDown:
      return "Down";
    case ClusterNodePaused:
      return "Paused";
    case ClusterNodeJoining:
      return "Joining";
    default:
      return "Unknown";
  }
}

std::string state_name(CLUSTER_GROUP_STATE state) {
  switch (state) {
    case ClusterGroupOnline:
      return "Online";
    case ClusterGroupOffline:
      return "Offline";
    case ClusterGroupFailed:
      return "Failed";
    case ClusterGroupPartialOnline:
      return "PartialOnline";
    case ClusterGroupPending:
      return "Pending";
    default:
      return "Unknown";
  }
}

std::string state_name(CLUSTER_RESOURCE_STATE state) {
  switch (state) {
    case ClusterResourceInherited:
      return "Inherited";
    case ClusterResourceInitializing:
      return "Initializing";
    case ClusterResourceOnline:
      return "Online";
    case ClusterResourceOffline:
      return "Offline";
    case ClusterResourceFailed:
      return "Failed";
    case ClusterResourcePending:
      return "Pending";
    case ClusterResourceOnlinePending:
      return "OnlinePending";
    case ClusterResourceOfflinePending:
      return "OfflinePending";
    default:
      return "Unknown";
  }
}

std::string state_name(CLUSTER_NETWORK_STATE state) {
  switch (state) {
    case ClusterNetworkUnavailable:
      return "Unavailable";
    case ClusterNetworkDown:
      return "Down";
    case ClusterNetworkPartitioned:
      return "Partitioned";
    case ClusterNetworkUp:
      return "Up";
    default:
      return "Unknown";
  }
}

std::string state_name(CLUSTER_NETINTERFACE_STATE state) {
  switch (state) {
    case ClusterNetInterfaceUnavailable:
      return "Unavailable";
    case ClusterNetInterfaceFailed:
      return "Failed";
    case ClusterNetInterfaceUnreachable:
      return "Unreachable";
    case ClusterNetInterfaceUp:
      return "Up";
    default:
      return "Unknown";
  }
}

std::string state_words(const std::string& name) {
  if (name == "PartialOnline") return "Partially online";
  if (name == "OnlinePending") return "Coming online";
  if (name == "OfflinePending") return "Going offline";
  return name;
}

}  // namespace clusctl

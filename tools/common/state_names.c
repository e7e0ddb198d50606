#include "state_names.h"

#include <stddef.h>

static const struct {
  CLUSTER_OBJECT_TYPE type;
  int state;
  const char* name;
} states[] = {
    {CLUSTER_OBJECT_TYPE_NODE, ClusterNodeUp, "Up"},
    {CLUSTER_OBJECT_TYPE_NODE, ClusterNodeDown, "Down"},
    {CLUSTER_OBJECT_TYPE_NODE, ClusterNodePaused, "Paused"},
    {CLUSTER_OBJECT_TYPE_NODE, ClusterNodeJoining, "Joining"},
    {CLUSTER_OBJECT_TYPE_GROUP, ClusterGroupOnline, "Online"},
    {CLUSTER_OBJECT_TYPE_GROUP, ClusterGroupOffline, "Offline"},
    {CLUSTER_OBJECT_TYPE_GROUP, ClusterGroupFailed, "Failed"},
    {CLUSTER_OBJECT_TYPE_GROUP, ClusterGroupPartialOnline, "PartialOnline"},
    {CLUSTER_OBJECT_TYPE_GROUP, ClusterGroupPending, "Pending"},
    {CLUSTER_OBJECT_TYPE_RESOURCE, ClusterResourceInherited, "Inherited"},
    {CLUSTER_OBJECT_TYPE_RESOURCE, ClusterResourceInitializing, "Initializing"},
    {CLUSTER_OBJECT_TYPE_RESOURCE, ClusterResourceOnline, "Online"},
    {CLUSTER_OBJECT_TYPE_RESOURCE, ClusterResourceOffline, "Offline"},
    {CLUSTER_OBJECT_TYPE_RESOURCE, ClusterResourceFailed, "Failed"},
    {CLUSTER_OBJECT_TYPE_RESOURCE, ClusterResourcePending, "Pending"},
    {CLUSTER_OBJECT_TYPE_RESOURCE, ClusterResourceOnlinePending, "OnlinePending"},
    {CLUSTER_OBJECT_TYPE_RESOURCE, ClusterResourceOfflinePending, "OfflinePending"},
    {CLUSTER_OBJECT_TYPE_NETWORK, ClusterNetworkUnavailable, "Unavailable"},
    {CLUSTER_OBJECT_TYPE_NETWORK, ClusterNetworkDown, "Down"},
    {CLUSTER_OBJECT_TYPE_NETWORK, ClusterNetworkPartitioned, "Partitioned"},
    {CLUSTER_OBJECT_TYPE_NETWORK, ClusterNetworkUp, "Up"},
    {CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, ClusterNetInterfaceUnavailable, "Unavailable"},
    {CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, ClusterNetInterfaceFailed, "Failed"},
    {CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, ClusterNetInterfaceUnreachable, "Unreachable"},
    {CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, ClusterNetInterfaceUp, "Up"},
};

const char* name_of_state(CLUSTER_OBJECT_TYPE type, int state) {
  for (size_t i = 0; i < sizeof states / sizeof *states; ++i)
    if (states[i].type == type && states[i].state == state) return states[i].name;
  return "Unknown";
}

const char* state_name_at(CLUSTER_OBJECT_TYPE type, size_t index) {
  for (size_t i = 0; i < sizeof states / sizeof *states; ++i)
    if (states[i].type == type && index-- == 0) return states[i].name;
  return NULL;
}

#include "change_names.h"

#include <stddef.h>

typedef struct Flag {
  LONGLONG flag;
  const char *name;
} Flag;

static const Flag cluster_flags[] = {{CLUSTER_CHANGE_CLUSTER_RECONNECT_V2, "Reconnect"},
                                     {CLUSTER_CHANGE_CLUSTER_STATE_V2, "State"},
                                     {CLUSTER_CHANGE_CLUSTER_GROUP_ADDED_V2, "GroupAdded"},
                                     {CLUSTER_CHANGE_CLUSTER_HANDLE_CLOSE_V2, "HandleClose"},
                                     {CLUSTER_CHANGE_CLUSTER_NETWORK_ADDED_V2, "NetworkAdded"},
                                     {CLUSTER_CHANGE_CLUSTER_NODE_ADDED_V2, "NodeAdded"},
                                     {CLUSTER_CHANGE_CLUSTER_RESOURCE_TYPE_ADDED_V2, "ResourceTypeAdded"},
                                     {CLUSTER_CHANGE_CLUSTER_COMMON_PROPERTY_V2, "CommonProperty"},
                                     {CLUSTER_CHANGE_CLUSTER_PRIVATE_PROPERTY_V2, "PrivateProperty"},
                                     {CLUSTER_CHANGE_CLUSTER_LOST_NOTIFICATIONS_V2, "LostNotifications"},
                                     {CLUSTER_CHANGE_CLUSTER_RENAME_V2, "Rename"},
                                     {CLUSTER_CHANGE_CLUSTER_MEMBERSHIP_V2, "Membership"},
                                     {CLUSTER_CHANGE_CLUSTER_UPGRADED_V2, "Upgraded"},
                                     {0, NULL}};

static const Flag group_flags[] = {{CLUSTER_CHANGE_GROUP_DELETED_V2, "Deleted"},
                                   {CLUSTER_CHANGE_GROUP_COMMON_PROPERTY_V2, "CommonProperty"},
                                   {CLUSTER_CHANGE_GROUP_PRIVATE_PROPERTY_V2, "PrivateProperty"},
                                   {CLUSTER_CHANGE_GROUP_STATE_V2, "State"},
                                   {CLUSTER_CHANGE_GROUP_OWNER_NODE_V2, "OwnerNode"},
                                   {CLUSTER_CHANGE_GROUP_PREFERRED_OWNERS_V2, "PreferredOwners"},
                                   {CLUSTER_CHANGE_GROUP_RESOURCE_ADDED_V2, "ResourceAdded"},
                                   {CLUSTER_CHANGE_GROUP_RESOURCE_GAINED_V2, "ResourceGained"},
                                   {CLUSTER_CHANGE_GROUP_RESOURCE_LOST_V2, "ResourceLost"},
                                   {CLUSTER_CHANGE_GROUP_HANDLE_CLOSE_V2, "HandleClose"},
                                   {0, NULL}};

static const Flag resource_flags[] = {{CLUSTER_CHANGE_RESOURCE_COMMON_PROPERTY_V2, "CommonProperty"},
                                      {CLUSTER_CHANGE_RESOURCE_PRIVATE_PROPERTY_V2, "PrivateProperty"},
                                      {CLUSTER_CHANGE_RESOURCE_STATE_V2, "State"},
                                      {CLUSTER_CHANGE_RESOURCE_OWNER_GROUP_V2, "OwnerGroup"},
                                      {CLUSTER_CHANGE_RESOURCE_DEPENDENCIES_V2, "Dependencies"},
                                      {CLUSTER_CHANGE_RESOURCE_DEPENDENTS_V2, "Dependents"},
                                      {CLUSTER_CHANGE_RESOURCE_POSSIBLE_OWNERS_V2, "PossibleOwners"},
                                      {CLUSTER_CHANGE_RESOURCE_DELETED_V2, "Deleted"},
                                      {CLUSTER_CHANGE_RESOURCE_DLL_UPGRADED_V2, "DllUpgraded"},
                                      {CLUSTER_CHANGE_RESOURCE_HANDLE_CLOSE_V2, "HandleClose"},
                                      {CLUSTER_CHANGE_RESOURCE_TERMINAL_STATE_V2, "TerminalState"},
                                      {0, NULL}};

static const Flag type_flags[] = {{CLUSTER_CHANGE_RESOURCE_TYPE_DELETED_V2, "Deleted"},
                                  {CLUSTER_CHANGE_RESOURCE_TYPE_COMMON_PROPERTY_V2, "CommonProperty"},
                                  {CLUSTER_CHANGE_RESOURCE_TYPE_PRIVATE_PROPERTY_V2, "PrivateProperty"},
                                  {CLUSTER_CHANGE_RESOURCE_TYPE_POSSIBLE_OWNERS_V2, "PossibleOwners"},
                                  {CLUSTER_CHANGE_RESOURCE_TYPE_DLL_UPGRADED_V2, "DllUpgraded"},
                                  {CLUSTER_RESOURCE_TYPE_SPECIFIC_V2, "Specific"},
                                  {0, NULL}};

static const Flag interface_flags[] = {{CLUSTER_CHANGE_NETINTERFACE_DELETED_V2, "Deleted"},
                                       {CLUSTER_CHANGE_NETINTERFACE_COMMON_PROPERTY_V2, "CommonProperty"},
                                       {CLUSTER_CHANGE_NETINTERFACE_PRIVATE_PROPERTY_V2, "PrivateProperty"},
                                       {CLUSTER_CHANGE_NETINTERFACE_STATE_V2, "State"},
                                       {CLUSTER_CHANGE_NETINTERFACE_HANDLE_CLOSE_V2, "HandleClose"},
                                       {0, NULL}};

static const Flag network_flags[] = {{CLUSTER_CHANGE_NETWORK_DELETED_V2, "Deleted"},
                                     {CLUSTER_CHANGE_NETWORK_COMMON_PROPERTY_V2, "CommonProperty"},
                                     {CLUSTER_CHANGE_NETWORK_PRIVATE_PROPERTY_V2, "PrivateProperty"},
                                     {CLUSTER_CHANGE_NETWORK_STATE_V2, "State"},
                                     {CLUSTER_CHANGE_NETWORK_HANDLE_CLOSE_V2, "HandleClose"},
                                     {0, NULL}};

static const Flag node_flags[] = {{CLUSTER_CHANGE_NODE_NETINTERFACE_ADDED_V2, "NetInterfaceAdded"},
                                  {CLUSTER_CHANGE_NODE_DELETED_V2, "Deleted"},
                                  {CLUSTER_CHANGE_NODE_COMMON_PROPERTY_V2, "CommonProperty"},
                                  {CLUSTER_CHANGE_NODE_PRIVATE_PROPERTY_V2, "PrivateProperty"},
                                  {CLUSTER_CHANGE_NODE_STATE_V2, "State"},
                                  {CLUSTER_CHANGE_NODE_GROUP_GAINED_V2, "GroupGained"},
                                  {CLUSTER_CHANGE_NODE_GROUP_LOST_V2, "GroupLost"},
                                  {CLUSTER_CHANGE_NODE_HANDLE_CLOSE_V2, "HandleClose"},
                                  {0, NULL}};

static const Flag registry_flags[] = {{CLUSTER_CHANGE_REGISTRY_ATTRIBUTES_V2, "Attributes"},
                                      {CLUSTER_CHANGE_REGISTRY_NAME_V2, "Name"},
                                      {CLUSTER_CHANGE_REGISTRY_VALUE_V2, "Value"},
                                      {CLUSTER_CHANGE_REGISTRY_HANDLE_CLOSE_V2, "HandleClose"},
                                      {0, NULL}};

typedef struct Type {
  DWORD type;
  const char *name;
  const Flag *flags;
} Type;

static const Type types[] = {{CLUSTER_OBJECT_TYPE_CLUSTER, "Cluster", cluster_flags},
                             {CLUSTER_OBJECT_TYPE_GROUP, "Group", group_flags},
                             {CLUSTER_OBJECT_TYPE_RESOURCE, "Resource", resource_flags},
                             {CLUSTER_OBJECT_TYPE_RESOURCE_TYPE, "ResourceType", type_flags},
                             {CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, "NetInterface", interface_flags},
                             {CLUSTER_OBJECT_TYPE_NETWORK, "Network", network_flags},
                             {CLUSTER_OBJECT_TYPE_NODE, "Node", node_flags},
                             {CLUSTER_OBJECT_TYPE_REGISTRY, "Registry", registry_flags},
                             {CLUSTER_OBJECT_TYPE_NONE, NULL, NULL}};

static const char unknown[] = "Unknown";

static const Type *find_type(DWORD type) {
  const Type *at = types;
  while (at->name && at->type != type) ++at;
  return at;
}

const char *object_type_name(DWORD type) {
  const char *name = find_type(type)->name;
  return name ? name : unknown;
}

const char *change_name(DWORD type, LONGLONG flag) {
  const Flag *at = find_type(type)->flags;
  while (at && at->name && at->flag != flag) ++at;
  return at && at->name ? at->name : unknown;
}

#pragma once
// All groups, or all resources, of a cluster at one moment with what is asked about each: what described lists hold.
#include <string>
#include <vector>

#include "base/cluster_types.hpp"
#include "model/properties/properties.hpp"

namespace clus::model {

// Names of the common properties that are wanted in the two lists of an item. The one name "*" means all that may be set, or all
// that may not. A name that is no property is refused for groups (InvalidParameter), and passed over for resources.
struct Wanted {
  std::vector<std::string> properties, read_only;
};

struct Described {
  std::string id, name;
  GroupState state = GroupState::Offline;        // of a group
  std::string owner;                             // of a group: name of its node
  bool core = false;                             // of a group
  std::string group, group_id;                   // of a resource: the group that it is in
  std::string type;                              // of a resource
  bool is_real = false;                          // of a resource
  std::vector<ListedProperty> properties, read_only;
};

// By name.
Result<std::vector<Described>> describe_groups(Context context, const std::string& cluster_id, const Wanted& wanted);
Result<std::vector<Described>> describe_resources(Context context, const std::string& cluster_id, const Wanted& wanted);

// refusal::kResourceGone.
Result<bool> is_real_resource(Context context, const std::string& cluster_id, const std::string& resource_id);

}  // namespace clus::model

#pragma once
// Reads the settings of all groups and resources in one consistent snapshot. Through the public API, that would take
// about forty calls per group.
#include <string>
#include <vector>

#include "base/cluster_types.hpp"
#include "model/properties/properties.hpp"

namespace clus::model {

struct ObjectSettings {
  std::string id, name;
  std::vector<ListedProperty> common{}, own{};  // writable common and private properties, if explicitly set
  std::vector<std::string> owners{};            // a group's preferred or a resource's possible owners; empty if not set
  bool has_keys = false;                        // the object has registry subkeys other than Parameters
};

struct ResourceSettings : ObjectSettings {
  std::string type{};
  ResourceState state = ResourceState::Offline;
  std::string dependencies{};  // the dependency expression, with resource IDs
};

struct GroupSettings : ObjectSettings {
  std::uint32_t type = 0;
  std::string owner{};
  bool has_providers = false;  // the group depends on other groups or group sets
  std::vector<ResourceSettings> resources{};
};

Result<std::vector<GroupSettings>> read_group_settings(Context context, const std::string& cluster_id);

}  // namespace clus::model

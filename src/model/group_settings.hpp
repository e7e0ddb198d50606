#pragma once
// What has been set on all groups and their resources, at one moment. The API tells the same in forty calls for each group.
#include <string>
#include <vector>

#include "base/cluster_types.hpp"
#include "model/properties/properties.hpp"

namespace clus::model {

struct ObjectSettings {
  std::string id, name;
  std::vector<ListedProperty> common{}, own{};  // writable properties; one that is missing has its default
  std::vector<std::string> owners{};            // preferred or possible ones; none if none are set
  bool has_keys = false;                        // in the registry, other than Parameters
};

struct ResourceSettings : ObjectSettings {
  std::string type{};
  ResourceState state = ResourceState::Offline;
  std::string dependencies{};  // an expression over ids
};

struct GroupSettings : ObjectSettings {
  std::uint32_t type = 0;
  std::string owner{};
  bool has_providers = false;  // it depends on groups or sets
  std::vector<ResourceSettings> resources{};
};

Result<std::vector<GroupSettings>> read_group_settings(Context context, const std::string& cluster_id);

}  // namespace clus::model

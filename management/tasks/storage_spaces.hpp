#pragma once
// Manages the settings, groups and resources of Storage Spaces Direct. Physical drives are not simulated. If one of
// these functions fails, it undoes nothing and can be called again.
#include "tasks/task.hpp"

namespace clus::tasks {

inline constexpr char kPoolType[] = "Storage Pool";

// The cache and bus settings of Storage Spaces Direct. Unset members keep the cluster's current value.
struct StorageSpacesSettings {
  std::optional<std::uint64_t> cache_state{}, metadata_bytes{}, page_kb{}, mode_of_hdd{}, mode_of_ssd{}, scm_use{};
  std::optional<std::vector<std::uint32_t>> bus_types{};
};

struct StorageSpacesRequest {
  StorageSpacesSettings settings{};
  std::string topology{}, pool_name{};  // optional: the fault domains as XML, and the name of a new pool
  bool has_pool = true, has_history = true;
};

// Enables Storage Spaces Direct and starts its groups. Returns the IDs of those groups.
Texts enable_storage_spaces(const Caller& caller, const Handle& cluster, const StorageSpacesRequest& request);
// Takes the storage pools offline, and disables Storage Spaces Direct. Deletes no resources.
void disable_storage_spaces(const Caller& caller, const Handle& cluster);
void set_storage_spaces(const Handle& cluster, const StorageSpacesSettings& settings);
// Brings the storage pools online. Throws if Storage Spaces Direct is not enabled.
void repair_storage_spaces(const Caller& caller, const Handle& cluster);

}  // namespace clus::tasks

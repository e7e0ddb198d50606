#pragma once
// Storage Spaces Direct: its settings, roles and resources. There are no drives. A task that has failed can be repeated.
#include "tasks/task.hpp"

namespace clus::tasks {

inline constexpr char kPoolType[] = "Storage Pool";

// What is missing stays as it is.
struct StorageSpacesSettings {
  std::optional<std::uint64_t> cache_state{}, metadata_bytes{}, page_kb{}, mode_of_hdd{}, mode_of_ssd{}, scm_use{};
  std::optional<std::vector<std::uint32_t>> bus_types{};
};

struct StorageSpacesRequest {
  StorageSpacesSettings settings{};
  std::string topology{}, pool_name{};  // each may be empty
  bool has_pool = true, has_history = true;
};

// Returns the IDs of its groups.
Texts enable_storage_spaces(const Caller& caller, const Handle& cluster, const StorageSpacesRequest& request);
// The pool goes offline. The resources stay, as scripts remove them by hand.
void disable_storage_spaces(const Caller& caller, const Handle& cluster);
void set_storage_spaces(const Handle& cluster, const StorageSpacesSettings& settings);
// Starts the pool.
void repair_storage_spaces(const Caller& caller, const Handle& cluster);

}  // namespace clus::tasks

#pragma once
// What notifications tell of a cluster shared volume, as CLUSTER_SHARED_VOLUME_STATE_INFO_EX.
#include <string>

#include "notify/mirror.hpp"

namespace clus::notify {

inline constexpr std::size_t kVolumeInfo = 1'584;    // bytes of that structure

// CLUSTER_SHARED_VOLUME_STATE of a volume by the row of its resource.
std::uint32_t volume_state_in(const RowChange& row);

// Of a resource that is, or has been, a shared volume: its volume, the node it is coordinated by, and its state.
std::string volume_info(Mirror& mirror, const Object& resource);

// The same as another node sees it. One without a path to the disk has block redirection in place of direct access.
std::string volume_info_on(const std::string& node, const Object& resource, bool has_path);

}  // namespace clus::notify

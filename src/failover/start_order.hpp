#pragma once
// In what order groups start: whether a group may, as far as the groups and group sets are concerned that it depends
// on. Pure. Times are milliseconds since 1970.
#include <cstddef>
#include <cstdint>
#include <vector>

#include "base/cluster_types.hpp"

namespace clus::failover {

// The property StartupSetting of a group set: when it is ready for those who depend on it. Nobody tells of the
// heartbeat of a virtual machine or of its application: there these are as good as online.
enum class StartupSetting : std::uint32_t { Delay = 1, Online = 2, OsHeartbeat = 3, ApplicationReady = 4 };

// The property StartupCount: so many groups of the set; all if there are not so many.
inline constexpr std::uint32_t kAllGroups = 0xFFFFFFFF, kMajorityOfGroups = 0;

struct ProviderGroup {
  GroupState state = GroupState::Offline;
  std::int64_t online_since_ms = 0;  // 0: nobody knows, long ago
};

struct ProviderSet {
  StartupSetting setting = StartupSetting::Delay;
  std::uint32_t count = kAllGroups;
  std::uint32_t delay_s = 0;  // StartupDelay; goes with Delay only
  std::vector<ProviderGroup> groups;
  bool elsewhere = false;  // in another cluster: nobody tells when something changes there
};

struct Providers {
  std::vector<ProviderGroup> groups;
  std::vector<ProviderSet> sets;
};

struct StartOrder {
  bool may = true;
  std::int64_t at_ms = 0;  // not now, but then; 0: not before something else changes
  bool operator==(const StartOrder&) const = default;
};

// A group may start when every group it needs is online, and of every set as many groups as that asks for: with Delay
// for so long. An empty set keeps nobody waiting.
StartOrder start_order(const Providers& providers, std::int64_t now_ms);

// How often those are asked of whom nothing is heard.
inline constexpr std::int64_t kLookElsewhere_ms = 1'000;

// The property StatusInformation of a group set.
inline constexpr std::uint32_t kSetPending = 1, kSetOnline = 2;
std::uint32_t set_status(std::uint32_t count, const std::vector<GroupState>& groups);

}  // namespace clus::failover

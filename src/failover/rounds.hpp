#pragma once
// A group that keeps trying has no limit of failovers. It tries each node once, pauses, and begins the next round on the
// next node. Group::failovers counts its pauses since it last ran steadily. Pure.
#include "failover/group.hpp"
#include "failover/world.hpp"

namespace clus::failover {

// The FailoverThreshold of such a group in a real cluster. It is the largest: kUnlimited stands for the default.
inline constexpr std::uint32_t kKeepsTrying = kUnlimited - 1;

inline constexpr Millis kLongestPause_ms = 30'000;

inline bool tries_in_rounds(const Group& group, const Resource& resource) {
  return group.keeps_trying && resource.action == RestartAction::Failover;
}

// The resource is about to fail. If it has run steadily, the pauses begin anew.
void note_end_of_run(Group& group, const Resource& resource, const World& world);

// The resource has no restart left. Its group leaves for a node that it has not tried, or pauses until its due time.
void continue_round(Group& group, Resource& resource, const World& world);

// The pause is over. Returns whether the group leaves; otherwise no other node takes it.
bool begin_round(Group& group, const World& world);

}  // namespace clus::failover

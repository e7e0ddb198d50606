#pragma once
// Failover without a limit, for groups with `keeps_trying`. In each round, the group tries every node once, and then
// pauses. Group::failovers counts the pauses since the group last ran steadily.
#include "failover/group.hpp"
#include "failover/world.hpp"

namespace clus::failover {

// The FailoverThreshold that makes a group of a real cluster fail over without limit. kUnlimited itself means the
// default.
inline constexpr std::uint32_t kKeepsTrying = kUnlimited - 1;

inline constexpr Millis kLongestPause_ms = 30'000;

inline bool tries_in_rounds(const Group& group, const Resource& resource) {
  return group.keeps_trying && resource.action == RestartAction::Failover;
}

// Resets the pause between failover rounds if the failing resource has run steadily. Call before recording the failure.
void note_end_of_run(Group& group, const Resource& resource, const World& world);

// Handles a resource that has exhausted its restarts: moves the group to an untried node, or else begins a pause.
void continue_round(Group& group, Resource& resource, const World& world);

// Begins the next failover round after a pause, by moving the group to the next node. Returns false if it cannot move.
bool begin_round(Group& group, const World& world);

}  // namespace clus::failover

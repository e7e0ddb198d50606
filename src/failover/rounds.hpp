#pragma once
// Unlimited failover, for groups with `keeps_trying`. In each round, the group tries every node once, and then pauses
// with exponential backoff. Group::failovers counts the pauses since the group last ran steadily.
#include "failover/group.hpp"
#include "failover/world.hpp"

namespace clus::failover {

// The FailoverThreshold value that makes a group of a real cluster fail over without limit. 0xFFFFFFFF cannot be used:
// it selects the default threshold.
inline constexpr std::uint32_t kKeepsTrying = kUnlimited - 1;

inline constexpr Millis kLongestPause_ms = 30'000;

inline bool tries_in_rounds(const Group& group, const Resource& resource) {
  return group.keeps_trying && resource.action == RestartAction::Failover;
}

// Resets the failover backoff if the failing resource has run for at least 10 seconds. Call before recording the
// failure.
void note_end_of_run(Group& group, const Resource& resource, const World& world);

// Handles a resource that has exhausted its restarts: fails over to an untried node, or else pauses before trying all
// nodes again.
void continue_round(Group& group, Resource& resource, const World& world);

// Begins to try all nodes again after a backoff pause, by failing over to the next node. Returns false if the group
// cannot move.
bool begin_round(Group& group, const World& world);

}  // namespace clus::failover

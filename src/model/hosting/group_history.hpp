#pragma once
// The stored history of each group's recent failures, restarts and moves. The transaction that decides an event also
// stores it, so the order is consistent across machines.
#include <cstdint>
#include <string>
#include <vector>

#include "failover/world.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

inline constexpr std::size_t kHistoryLength = 64;

struct HistoryEntry {
  Millis at_ms = 0;
  std::string kind{};  // failure, restart, failover, move or fence
  std::string text{};
  // How many repeated events this entry stands for. Merging repeats keeps a restart loop from flooding the history.
  std::uint32_t count = 1;
};

struct HistoryCounts {
  std::uint32_t failures = 0, restarts = 0, failovers = 0;
};

// Appends the group's new failures, restarts and moves to its stored history. `before` is the group as it was loaded.
void extend_history(Transaction& tx, const std::string& cluster_id, const failover::Group& before,
                    const failover::Group& group, const failover::World& world);
void erase_history(Transaction& tx, const std::string& cluster_id, const std::string& group_id);

// Adds a message about fencing to the history of each group that has one of the resources.
Status note_fence(Context context, const std::string& cluster_id, const std::vector<std::string>& resource_ids,
                  const std::string& text);

// Adds a failure that triggered no recovery, such as a failed stop that was accepted, to a group's history. Ignores a
// deleted group.
Status note_failure(Context context, const std::string& cluster_id, const std::string& group_id,
                    const std::string& text);

std::vector<HistoryEntry> history_of(Transaction& tx, const std::string& cluster_id, const std::string& group_id);
HistoryCounts history_counts_of(Transaction& tx, const std::string& cluster_id, const std::string& group_id);

}  // namespace clus::model

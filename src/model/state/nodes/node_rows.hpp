#pragma once
// The run-time row of a node.
#include <string>

#include "base/numbers.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {

inline NodeState state_of(const Record& row) { return static_cast<NodeState>(row.number(value::kState)); }

inline void set_state(Record& row, NodeState state, std::int64_t due_ms) {
  row.set_number(value::kState, static_cast<std::uint32_t>(state));
  row.set_big(value::kDue, static_cast<std::uint64_t>(due_ms));
}

// The vote that a node has now, whatever its weight: 1, unless its row says something else.
inline std::uint32_t vote_in(const Record& row) { return row.number(value::kVote, 1); }

inline void set_vote(Record& row, std::uint32_t vote) {
  if (vote == 1) row.remove(value::kVote);
  else row.set_number(value::kVote, vote);
}

// Counts the nodes that have ever joined the cluster, so it tells those apart that have had the same number. In a row
// without Serial, the number is the serial.
inline std::uint32_t serial_in(const Record& row, std::uint32_t number) { return row.number(value::kSerial, number); }

inline std::string node_path(std::uint32_t number) { return object_path(ObjectKind::Node, std::to_string(number)); }

inline std::uint32_t number_at(const std::string& run_node_key) {
  return stored_number(run_node_key.substr(run_node_key.rfind('/') + 1));
}

}  // namespace clus::model

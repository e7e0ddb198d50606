#pragma once
// The node and cluster state from which derive.hpp computes membership and quorum, together with the last results.
#include <cstdint>
#include <vector>

#include "base/clock.hpp"
#include "membership/quorum.hpp"

namespace clus::membership {

// The state of a node's cluster service, including whether its computer has power.
enum class Service : std::uint8_t {
  Off,
  Stopped,   // the computer is on, but the cluster service is not running
  Joining,   // the service is starting, until `due_ms` or until the setup call completes the join
  Retrying,  // the node is down, and tries to join at `due_ms`
  Started
};

struct NodeFacts {
  std::uint32_t number = 0;
  Service service = Service::Started;
  bool is_cleared = false;  // the computer has lost its cluster configuration, so the node cannot start
  bool has_link = true;     // false if the node has links for cluster traffic, and all of them are down
  // Which side of a network partition the node is on; derive() makes the members' side false.
  bool is_split_off = false;
  std::uint32_t weight = 1;
  Millis quarantined_until_ms = 0, isolated_until_ms = 0;
  std::vector<Millis> losses_ms{};  // times of the latest failures, oldest first; recent_losses() omits expired ones

  // Whether the node is an active cluster member. derive() computes this field and the following ones, except the
  // `due_ms` of a node that is Joining or Retrying.
  bool is_member = true;
  bool awaits_network = false;  // the node's service is started, but cannot reach the members
  std::uint32_t vote = 1;
  Millis due_ms = 0;  // when the node next tries to join, or its quarantine ends; 0 if no timer is set

  bool operator==(const NodeFacts&) const = default;
};

inline bool are_connected(const NodeFacts& a, const NodeFacts& b) {
  return a.number == b.number || (a.has_link && b.has_link && a.is_split_off == b.is_split_off);
}

struct QuarantineRules {
  std::uint32_t threshold = 0;  // failures within an hour that quarantine a node; 0 disables quarantine
  Millis duration_ms = 0;
};

struct ClusterFacts {
  std::vector<NodeFacts> nodes{};  // sorted by node number
  Witness witness{};
  // Whether the witness resource is Online. By contrast, `witness.up` can also be true while the resource is starting.
  bool is_witness_online = false;
  std::uint32_t witness_owner = 0;
  VoteRules rules{};
  bool has_site_votes = false;  // on real machines: etcd decides quorum, so votes are not recomputed
  QuarantineRules quarantine{};
  Millis now_ms = 0;

  // Computed by derive(): whether the cluster has quorum, the witness has a vote, and quorum is forced.
  bool has_quorum = true, witness_votes = false, is_forced = false;
};

// Why a node is not an active member. If several reasons apply, the first is reported. Lost replaces Off for a real
// machine, whose power state the cluster does not know.
enum class Absence : std::uint8_t {
  None,
  Cleared,
  Quarantined,
  Isolated,
  Off,
  Lost,
  Stopped,
  SplitOff,
  Disconnected,
  Joining
};

Absence absence_of(const NodeFacts& node, Millis now_ms);
const char* name_of(Absence absence);   // returns the name used in JSON output
const char* in_words(Absence absence);  // returns a sentence that says why a node is down; may be empty

// Returns the times of the node's failures in the last hour, which count toward quarantine.
std::vector<Millis> recent_losses(const NodeFacts& node, Millis now_ms);

}  // namespace clus::membership

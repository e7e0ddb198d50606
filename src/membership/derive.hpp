#pragma once
// Computes a cluster's members, votes and quorum. The functions are pure, and linear in the number of nodes.
// docs/design/architecture.md#membership has the state diagram of a node.
//
// Started nodes that reach each other form a partition: one for each side of a split, and one for each node without a
// link. Only the nodes of one partition are members.
//
//   1. Survive  The previous members in a partition continue if they have a majority of the previous votes. Its other
//               nodes join, unless they are quarantined. A member that left without a graceful stop counts as failed.
//   2. Form     Otherwise quorum is lost, and quarantine is not enforced. A partition with a majority of those votes,
//               or a forced one, forms the cluster again.
//   3. Wait     Otherwise the votes are frozen. The largest partition with links is up, without quorum.
//
// A forced quorum ignores the votes: one member is enough, until the members have a majority of all weights. One member
// is also enough where etcd decides quorum (`has_site_votes`).
//
// If the witness would give several partitions a majority, it prefers one with links, then that of its owner, then the
// larger one, then that with the lowest node number.
#include <cstdint>
#include <optional>
#include <vector>

#include "membership/facts.hpp"

namespace clus::membership {

// The event for which derive() recomputes the membership.
struct Occasion {
  enum class Kind : std::uint8_t {
    Nodes,     // a node's power, service or connectivity changed, or time passed
    Witness,   // the witness failed, or may be working again
    Decision,  // the cluster itself decided on a change, so quorum is judged by the votes after the change
    Force      // an administrator forces quorum without a majority
  };
  Kind kind = Kind::Nodes;
  std::uint32_t forced_node = 0;  // with Force: a node of the partition to force; 0 selects the best partition
};

struct Derived {
  ClusterFacts cluster{};  // the input, with updated membership, votes and quorum
  std::vector<std::uint32_t> came{}, gone{};
  std::vector<std::uint32_t> lost{};  // nodes that left without a graceful stop while the cluster kept quorum

  // Set if quorum was lost or regained, with the vote count at that moment. One event can cause both.
  std::optional<Tally> quorum_lost{}, quorum_regained{};
};

Derived derive(ClusterFacts facts, Occasion occasion = {});

// Returns whether the members have quorum: a majority of the current votes. Any member is enough if quorum is forced,
// etcd decides it, or nobody has a vote.
bool members_decide(const ClusterFacts& cluster);

// Returns whether the current votes depend on the order in which nodes joined and left, and so cannot be recomputed
// from the current members.
bool votes_depend_on_history(const ClusterFacts& cluster);

// Returns whether the cluster would keep quorum, and at least one voter, after the change that `facts` describe.
bool survives(const ClusterFacts& facts, Occasion occasion);

}  // namespace clus::membership

#pragma once
// Derives the members of a cluster from facts. Pure, and linear in the nodes. docs/design/architecture.md#membership
// draws the states of a node.
//
// Started nodes that reach each other are a partition: one for each side of a split, and one for each node without a
// link. Only the nodes of one partition are members.
//
//   1. Survive  The earlier members of a partition go on if they have a majority of the earlier votes. Its other nodes
//               join them, unless they are quarantined. A member that has left without being stopped counts as lost.
//   2. Form     Otherwise quorum is lost, and nobody enforces a quarantine. A partition with a majority of those votes,
//               or by force, forms the cluster again.
//   3. Wait     Otherwise the votes are frozen. The largest partition with links is up, without quorum.
//
// A forced quorum ignores the votes: one member is enough, until the members have a majority of all weights.
//
// If the witness would give several partitions a majority, it prefers one with links, then that of its owner, then the
// larger one, then that with the lowest node number.
#include <cstdint>
#include <optional>
#include <vector>

#include "membership/facts.hpp"

namespace clus::membership {

// What has changed since the last conclusions.
struct Occasion {
  enum class Kind : std::uint8_t {
    Nodes,     // power, services, links, sides or the time
    Witness,   // it has failed, or may work again
    Decision,  // the cluster has agreed to it, so it is enough that the new votes have a majority
    Force      // a cluster without quorum is to run as a minority
  };
  Kind kind = Kind::Nodes;
  std::uint32_t forced_node = 0;  // whose partition that is; 0: the best one
};

struct Derived {
  ClusterFacts cluster{};  // with the new conclusions, from which absence_of() tells the reasons
  std::vector<std::uint32_t> came{}, gone{};
  std::vector<std::uint32_t> lost{};  // those of `gone` that have failed while the cluster went on

  // The earlier votes with which quorum was lost, and regained. Both can happen at once.
  std::optional<Tally> quorum_lost{}, quorum_regained{};
};

Derived derive(ClusterFacts facts, Occasion occasion = {});

// Returns whether the members have quorum: a majority of the present votes, or one member while quorum is forced.
bool members_decide(const ClusterFacts& cluster);

// Returns whether the same members could have other votes, had they come and gone in another order.
bool votes_depend_on_history(const ClusterFacts& cluster);

// Returns whether the cluster would neither lose its quorum nor its last vote.
bool survives(const ClusterFacts& facts, Occasion occasion);

}  // namespace clus::membership

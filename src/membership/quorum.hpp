#pragma once
// Quorum arithmetic: who votes, and whether those that are up outvote the rest.
#include <cstdint>
#include <span>
#include <vector>

namespace clus::membership {

struct Vote {
  std::uint32_t weight = 1;   // NodeWeight: 1 votes, 0 does not
  bool up = false;
};

// A witness votes like a node, once, when one is configured.
struct Witness {
  bool configured = false;
  bool up = false;
};

// Votes needed when `total` exist.
constexpr std::uint32_t majority_of(std::uint32_t total) { return total / 2 + 1; }

struct Tally {
  std::uint32_t up = 0;       // votes present
  std::uint32_t total = 0;    // votes that exist
  constexpr bool majority() const { return up >= majority_of(total); }
  constexpr bool suffices() const { return total == 0 || majority(); }
};

Tally tally(std::span<const Vote> nodes, Witness witness = {});

// ---- votes that change while nodes come and go ---------------------------------------------------------------------

enum class QuorumKind : std::uint8_t { Majority, DiskOnly };   // DiskOnly: the witness alone decides

struct Electorate {
  std::vector<std::uint32_t> nodes;   // the vote of each, 0 or its weight, in the order of the nodes
  bool witness = false;               // whether it votes
  bool operator==(const Electorate&) const = default;
};

struct VoteRules {
  QuorumKind kind = QuorumKind::Majority;
  bool dynamic = true;                // DynamicQuorum: only nodes that are up vote, and never half of all
  std::size_t yields = ~std::size_t{0};   // the node that loses its vote first when there is an even number; else the last
  bool keeps_three = false;           // with a witness, dynamic votes leave at least two nodes and the witness
};

// Who votes from now on, as long as those that are up are the cluster. With dynamic votes the witness votes when the nodes
// alone have an even number of votes; without one that is up, one node yields its vote instead.
Electorate elect(std::span<const Vote> nodes, Witness witness, const VoteRules& rules);

// Whether those that are up may act as the cluster when these have the votes, whatever the weights: there is a node among them,
// and they have more than half, or nobody has any. A cluster without nodes has nobody to outvote.
bool decides(const Electorate& votes, std::span<const Vote> nodes, Witness witness);

// What has come of a change: whether there is a quorum, and who votes from now on.
struct Count {
  bool quorum = false;
  Electorate votes;
};

// Others are up than before. They are judged by the votes there were: who was not there may have gone on without them. With
// quorum they elect anew, unless they would be outvoted then: votes stay as they were until they would not.
Count count(const Electorate& votes, std::span<const Vote> nodes, Witness witness, const VoteRules& rules);

// Members, weights, the witness or the rules are others than before, as the cluster itself has decided: so what it elects now
// counts if it has a majority then, else the votes there were.
Count recount(const Electorate& votes, std::span<const Vote> nodes, Witness witness, const VoteRules& rules);

}  // namespace clus::membership

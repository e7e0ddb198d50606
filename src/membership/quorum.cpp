#include "membership/quorum.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace clus::membership {

Tally tally(std::span<const Vote> nodes, Witness witness) {
  Tally sum;
  for (const Vote& node : nodes) {
    sum.total += node.weight;
    if (node.up) sum.up += node.weight;
  }
  if (witness.configured) {
    sum.total += 1;
    sum.up += witness.up ? 1 : 0;
  }
  return sum;
}

namespace {

std::size_t yielding(std::span<const Vote> nodes, const std::vector<std::uint32_t>& votes, std::size_t first) {
  if (first < nodes.size() && votes[first] != 0) return first;
  std::size_t last = nodes.size();
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (votes[i] != 0) last = i;
  return last;
}

// Gives a sole voter two partners: the witness, and a node that is up, or else had a vote before, or else has a weight.
void keep_three_votes(Electorate& chosen, const Electorate& before, std::span<const Vote> nodes) {
  if (std::count_if(chosen.nodes.begin(), chosen.nodes.end(), [](std::uint32_t vote) { return vote != 0; }) != 1) return;
  const auto claim = [&](std::size_t i) { return std::pair(nodes[i].up, before.nodes[i] != 0); };
  std::size_t second = nodes.size();
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (nodes[i].weight != 0 && chosen.nodes[i] == 0 && (second == nodes.size() || claim(i) > claim(second))) second = i;
  if (second == nodes.size()) return;
  chosen.nodes[second] = nodes[second].weight;
  chosen.witness = true;
}

}  // namespace

Electorate elect(std::span<const Vote> nodes, Witness witness, const VoteRules& rules) {
  Electorate all;
  all.nodes.assign(nodes.size(), 0);
  all.witness = witness.configured;
  if (rules.kind == QuorumKind::DiskOnly && witness.configured) return all;
  std::uint32_t sum = 0;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    all.nodes[i] = rules.dynamic && !nodes[i].up ? 0 : nodes[i].weight;
    sum += all.nodes[i];
  }
  if (!rules.dynamic) return all;
  all.witness = witness.configured && witness.up && sum % 2 == 0;
  if (all.witness || sum == 0 || sum % 2 != 0) return all;
  all.nodes[yielding(nodes, all.nodes, rules.yields)] = 0;
  return all;
}

bool decides(const Electorate& votes, std::span<const Vote> nodes, Witness witness) {
  if (nodes.empty()) return true;
  std::vector<Vote> voters(nodes.begin(), nodes.end());
  for (std::size_t i = 0; i < voters.size(); ++i) voters[i].weight = votes.nodes[i];
  const Tally sum = tally(voters, {witness.configured && votes.witness, witness.up});
  const bool any_up = std::any_of(nodes.begin(), nodes.end(), [](const Vote& node) { return node.up; });
  return any_up && sum.suffices();
}

Count count(const Electorate& votes, std::span<const Vote> nodes, Witness witness, const VoteRules& rules) {
  return decides(votes, nodes, witness) ? recount(votes, nodes, witness, rules) : Count{false, votes};
}

Count recount(const Electorate& votes, std::span<const Vote> nodes, Witness witness, const VoteRules& rules) {
  Electorate chosen = elect(nodes, witness, rules);
  if (rules.keeps_three && rules.dynamic && witness.configured) keep_three_votes(chosen, votes, nodes);
  if (decides(chosen, nodes, witness)) return {true, std::move(chosen)};
  return {decides(votes, nodes, witness), votes};
}

}  // namespace clus::membership

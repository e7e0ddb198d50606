#include "sim/member_rules.hpp"

#include <algorithm>

namespace clus::sim {
namespace {

using membership::ClusterFacts;
using membership::NodeFacts;
using membership::Service;

constexpr Millis kHourOfLosses_ms = 3'600'000;

std::set<std::uint32_t> members_in(const ClusterFacts& cluster) {
  std::set<std::uint32_t> members;
  for (const NodeFacts& node : cluster.nodes)
    if (node.is_member) members.insert(node.number);
  return members;
}

bool outvote(const std::set<std::uint32_t>& some, bool with_witness, const ClusterFacts& cluster) {
  int lead = 0;
  if (cluster.witness_votes) lead = with_witness && cluster.witness.up ? 1 : -1;
  for (const NodeFacts& node : cluster.nodes)
    if (node.vote != 0) lead += some.contains(node.number) ? 1 : -1;
  return !some.empty() && lead > 0;
}

bool is_disk_only(const membership::ClusterFacts& facts) {
  return facts.rules.kind == membership::QuorumKind::DiskOnly && facts.witness.configured;
}

// Returns whether quorum is forced against fixed votes. Dynamic votes go to the forced side instead.
bool overrules_votes(const membership::ClusterFacts& facts) {
  return facts.is_forced && (!facts.rules.dynamic || is_disk_only(facts));
}

}  // namespace

MemberRules::Numbers MemberRules::reached_by(std::uint32_t number) const {
  const Treated& own = nodes.at(number);
  Numbers reached;
  for (const auto& [other, its] : nodes) {
    const bool is_near = own.link_fault == 0 && its.link_fault == 0 && own.side == its.side;
    if (its.service == Service::Started && (other == number || is_near)) reached.insert(other);
  }
  return reached;
}

void MemberRules::judge(const Facts& before, const Facts& now, const Licence& licence) {
  judge_partitions(now);
  const bool is_one_event = !licence.moves_votes && !licence.concerns_witness && !licence.takes_time;
  if (is_one_event && now.has_quorum && !before.is_forced)
    world_.check(outvote(members_in(now), true, before), "a minority of the earlier votes has quorum");
  judge_quarantine(before, now, licence, is_one_event && judge_survivors(before, now));
}

void MemberRules::judge_force(const Facts& before, const Facts& now, const Licence& licence,
                              bool is_witness_online) const {
  const Numbers members = members_in(now);
  if (licence.forces && now.has_quorum && !overrules_votes(now))
    world_.check(outvote(members, is_witness_online, now), "force relies on a witness that does not start");
  int lead = !now.witness.configured ? 0 : is_witness_online ? 1 : -1;
  if (now.rules.kind != membership::QuorumKind::DiskOnly)
    for (const NodeFacts& node : now.nodes) lead += node.is_member ? 1 : -1;
  world_.check(!now.is_forced || lead <= 0, "a majority is still forced");
  if (licence.forces && !before.has_quorum && now.has_quorum)
    world_.check(now.is_forced || lead > 0, "a minority is not forced");
  const auto still_runs = [&](std::uint32_t number) {
    return nodes.contains(number) && nodes.at(number).service == Service::Started;
  };
  if (before.is_forced && std::ranges::any_of(members_in(before), still_runs))
    world_.check(now.has_quorum && (now.is_forced || lead > 0), "a forced quorum ends without a majority");
}

void MemberRules::judge_partitions(const Facts& now) const {
  const Numbers members = members_in(now);
  const bool overrules = overrules_votes(now);
  world_.check(!now.has_quorum || overrules || outvote(members, true, now), "quorum without a majority");
  for (const NodeFacts& node : now.nodes) {
    world_.check(!overrules || node.vote == (is_disk_only(now) ? 0 : node.weight), "a force has changed fixed votes");
    world_.check(node.service == nodes.at(node.number).service, "a start or a stop is forgotten");
    const Numbers reached = reached_by(node.number);
    if (node.is_member) {
      world_.check(std::ranges::includes(reached, members), "members do not reach each other");
      world_.check(!node.is_split_off, "a member is split off");
    } else if (members.empty() || !reached.contains(*members.begin())) {
      world_.check(!now.has_quorum || overrules || !outvote(reached, false, now), "two sides have quorum");
    } else if (node.service == Service::Started) {
      world_.check(now.has_quorum && node.quarantined_until_ms > now.now_ms, "a node is kept out for no reason");
    }
    world_.check(now.has_quorum || !outvote(reached, true, now), "a majority has no quorum");
  }
}

// Returns whether earlier members have kept a majority.
bool MemberRules::judge_survivors(const Facts& before, const Facts& now) const {
  if (!before.has_quorum) return false;
  const Numbers earlier = members_in(before), members = members_in(now);
  std::set<Numbers> able;
  for (const std::uint32_t number : earlier) {
    Numbers side = reached_by(number);
    std::erase_if(side, [&](std::uint32_t each) { return !earlier.contains(each); });
    if (outvote(side, true, before)) able.insert(side);
  }
  const auto prefer = [&](const auto& is_better) {
    if (std::ranges::any_of(able, is_better)) std::erase_if(able, std::not_fn(is_better));
  };
  prefer([&](const Numbers& side) { return nodes.at(*side.begin()).link_fault == 0; });
  prefer([&](const Numbers& side) { return side.contains(before.witness_owner); });
  const auto goes_on = [&](const Numbers& side) { return now.has_quorum && std::ranges::includes(members, side); };
  world_.check(able.empty() || std::ranges::any_of(able, goes_on), "the side that should go on has stopped");
  return !able.empty();
}

void MemberRules::judge_quarantine(const Facts& before, const Facts& now, const Licence& licence, bool has_survived) {
  const auto is_quarantined = [&](const NodeFacts& node) { return node.quarantined_until_ms > now.now_ms; };
  const auto room =
      std::max<std::ptrdiff_t>(std::ssize(now.nodes) / 4, 1) - std::ranges::count_if(now.nodes, is_quarantined);
  for (const NodeFacts& node : now.nodes) {
    const auto old = std::ranges::find(before.nodes, node.number, &NodeFacts::number);
    if (old == before.nodes.end()) continue;
    if (has_survived && is_quarantined(*old) && node.number != licence.released)
      world_.check(!node.is_member, "a quarantined node has joined");
    if (!old->is_member || node.is_member) continue;
    std::vector<Millis>& losses = nodes.at(node.number).losses_ms;  // also those that cost the quorum
    std::erase_if(losses, [&](Millis at_ms) { return now.now_ms - at_ms >= kHourOfLosses_ms; });
    if (node.service != Service::Stopped) losses.push_back(now.now_ms);
    if (is_quarantined(node)) {
      world_.check(losses.size() >= now.quarantine.threshold, "a node is quarantined too early");
      world_.check(room >= 0, "too many nodes are quarantined");
      losses.clear();
    } else if (has_survived && now.quarantine.threshold == 1 && node.service != Service::Stopped) {
      world_.check(room <= 0, "a lost node is not quarantined");
    }
  }
}

}  // namespace clus::sim

#include "membership/derive.hpp"

#include <algorithm>
#include <cstddef>
#include <tuple>
#include <utility>

namespace clus::membership {
namespace {

std::vector<Vote> attendance_of(const ClusterFacts& cluster) {
  std::vector<Vote> nodes;
  nodes.reserve(cluster.nodes.size());
  for (const NodeFacts& node : cluster.nodes) nodes.push_back({node.weight, node.is_member});
  return nodes;
}

Electorate electorate_of(const ClusterFacts& cluster) {
  Electorate votes{{}, cluster.witness.configured && cluster.witness_votes};
  votes.nodes.reserve(cluster.nodes.size());
  for (const NodeFacts& node : cluster.nodes) votes.nodes.push_back(node.vote);
  return votes;
}

// Returns the total votes, and the votes present: those of a working witness and of nodes that satisfy `is_present`.
template <class IsPresent>
Tally votes_present(const ClusterFacts& cluster, const IsPresent& is_present) {
  Tally sum = tally({}, {cluster.witness.configured && cluster.witness_votes, cluster.witness.up});
  for (const NodeFacts& node : cluster.nodes) {
    sum.total += node.vote;
    if (is_present(node)) sum.up += node.vote;
  }
  return sum;
}

Tally votes_of_members(const ClusterFacts& cluster) {
  return votes_present(cluster, [](const NodeFacts& node) { return node.is_member; });
}

bool are_votes_counted(const ClusterFacts& cluster) { return !cluster.has_site_votes && !cluster.is_forced; }

class Derivation {
 public:
  Derivation(ClusterFacts facts, Occasion occasion) : result_{std::move(facts)}, occasion_(occasion) {
    for (const NodeFacts& node : cluster_.nodes) was_member_.push_back(node.is_member);
  }

  Derived run() && {
    const bool survived = cluster_.has_quorum && survive();
    if (survived)
      admit_newcomers();
    else
      form_or_wait();
    if (survived && is_force()) force_if_witness_is_needed();
    conclude_nodes();
    if (survived) count_losses();
    if (cluster_.is_forced) conclude_force();
    return std::move(result_);
  }

 private:
  using Kind = Occasion::Kind;
  enum class Among { Members, Started };

  struct Partition {
    const NodeFacts* first = nullptr;
    Tally votes{};
    std::size_t size = 0;
    bool has_witness_owner = false, is_forced = false;
  };

  // Selects the partition that is best suited to run the cluster, and returns its first node. Null if there is none.
  const NodeFacts* choose_partition(Among among) const {
    const Partition empty{.votes = votes_present(cluster_, [](const NodeFacts&) { return false; })};
    std::vector<Partition> all(2, empty);
    for (const NodeFacts& node : cluster_.nodes) {
      if (node.service != Service::Started || (among == Among::Members && !node.is_member)) continue;
      Partition& its = node.has_link ? all[node.is_split_off ? 1 : 0] : all.emplace_back(empty);
      if (its.size++ == 0) its.first = &node;
      its.votes.up += node.vote;
      if (node.number == cluster_.witness_owner) its.has_witness_owner = true;
      if (node.number == occasion_.forced_node) its.is_forced = true;
    }
    std::erase_if(all, [](const Partition& each) { return each.size == 0; });
    const auto best = std::ranges::max_element(all, {}, [](const Partition& each) {
      const bool is_able = each.votes.suffices();
      return std::tuple(each.is_forced, is_able, each.first->has_link, is_able && each.has_witness_owner, each.size,
                        -std::int64_t{each.first->number});
    });
    return best == all.end() ? nullptr : best->first;
  }

  bool is_in_chosen(const NodeFacts& node) const {
    return chosen_ != nullptr && node.service == Service::Started && are_connected(node, *chosen_);
  }
  bool is_quarantined(const NodeFacts& node) const { return node.quarantined_until_ms > cluster_.now_ms; }

  bool is_force() const { return occasion_.kind == Kind::Force && !cluster_.has_site_votes; }

  // Returns the witness, counted as up only if it is online. Forced quorum must not rely on a witness that may yet fail
  // to start.
  Witness proven_witness() const {
    return {cluster_.witness.configured, cluster_.witness.up && cluster_.is_witness_online};
  }
  bool has_majority_of_weights() const {
    const Witness witness = proven_witness();
    const bool votes_alone = cluster_.rules.kind == QuorumKind::DiskOnly && witness.configured;
    return votes_alone ? witness.up : tally(attendance_of(cluster_), witness).majority();
  }

  void take_votes(const Electorate& votes) {
    for (std::size_t i = 0; i < cluster_.nodes.size(); ++i) cluster_.nodes[i].vote = votes.nodes[i];
    cluster_.witness_votes = votes.witness;
  }

  // Recomputes the dynamic quorum votes with `how`, count() or recount(). Returns whether the members have quorum.
  bool renew_votes(decltype(&count) how, const VoteRules& rules) {
    if (are_votes_counted(cluster_))
      take_votes(how(electorate_of(cluster_), attendance_of(cluster_), cluster_.witness, rules).votes);
    return members_decide(cluster_);
  }

  // Ends forced quorum once the members and an online witness hold a majority of all weights. Until then, absent nodes
  // have no vote, unless the votes are fixed.
  void conclude_force() {
    cluster_.is_forced = !has_majority_of_weights();
    if (cluster_.is_forced)
      take_votes(elect(attendance_of(cluster_), proven_witness(), cluster_.rules));
    else
      renew_votes(&recount, cluster_.rules);
  }

  bool give_votes_to_members() {
    return renew_votes(&recount, {.kind = cluster_.rules.kind, .yields = cluster_.rules.yields});
  }

  bool survive() {
    chosen_ = choose_partition(Among::Members);
    bool has_any_left = false;
    for (NodeFacts& node : cluster_.nodes)
      if (!is_in_chosen(node) && std::exchange(node.is_member, false)) has_any_left = true;
    if (!has_any_left && (occasion_.kind == Kind::Nodes || occasion_.kind == Kind::Force)) return true;
    // If the last voter was evicted or removed, give the members votes. With no votes, every partition would have
    // quorum.
    if (votes_of_members(cluster_).total == 0) give_votes_to_members();
    if (renew_votes(occasion_.kind == Kind::Decision ? &recount : &count, cluster_.rules)) return true;
    result_.quorum_lost = votes_of_members(cluster_);
    return false;
  }

  void admit_newcomers() {
    if (chosen_ == nullptr) chosen_ = choose_partition(Among::Started);  // no members yet: pick among all started nodes
    bool has_any_come = false;
    for (NodeFacts& node : cluster_.nodes)
      if (!node.is_member && is_in_chosen(node) && !is_quarantined(node)) has_any_come = node.is_member = true;
    if (has_any_come) renew_votes(&count, cluster_.rules);
  }

  void force_if_witness_is_needed() {
    if (!decides(electorate_of(cluster_), attendance_of(cluster_), proven_witness())) cluster_.is_forced = true;
  }

  void form_or_wait() {
    chosen_ = choose_partition(Among::Started);
    for (NodeFacts& node : cluster_.nodes) node.is_member = is_in_chosen(node);
    const Tally present = votes_of_members(cluster_);
    cluster_.is_forced = is_force();
    cluster_.has_quorum = renew_votes(&count, cluster_.rules);
    cluster_.is_forced = cluster_.is_forced && cluster_.has_quorum;
    if (cluster_.has_quorum) {
      result_.quorum_regained = present;
    } else if (chosen_ != nullptr && !chosen_->has_link) {
      chosen_ = nullptr;
      for (NodeFacts& node : cluster_.nodes) node.is_member = false;
    }
  }

  void conclude_nodes() {
    if (cluster_.nodes.empty()) return;
    for (std::size_t i = 0; i < cluster_.nodes.size(); ++i) {
      NodeFacts& node = cluster_.nodes[i];
      if (node.is_member != was_member_[i]) (node.is_member ? result_.came : result_.gone).push_back(node.number);
      if (node.is_member) node.quarantined_until_ms = node.isolated_until_ms = 0;
      node.awaits_network = node.service == Service::Started && !is_in_chosen(node);
      if (node.service != Service::Joining && node.service != Service::Retrying)
        node.due_ms = is_in_chosen(node) ? node.quarantined_until_ms : 0;
    }
    const bool side_of_members = (chosen_ != nullptr ? *chosen_ : cluster_.nodes.front()).is_split_off;
    for (NodeFacts& node : cluster_.nodes) node.is_split_off = node.is_split_off != side_of_members;
  }

  // Records each member that left without a graceful stop, and quarantines nodes that reach the failure threshold. At
  // most a quarter of the nodes can be in quarantine, or one node in a smaller cluster.
  void count_losses() {
    const QuarantineRules& rules = cluster_.quarantine;
    auto room = std::max<std::ptrdiff_t>(std::ssize(cluster_.nodes) / 4, 1) -
                std::ranges::count_if(cluster_.nodes, [&](const NodeFacts& node) { return is_quarantined(node); });
    for (std::size_t i = 0; i < cluster_.nodes.size(); ++i) {
      NodeFacts& node = cluster_.nodes[i];
      if (!was_member_[i] || node.is_member || node.service == Service::Stopped) continue;
      result_.lost.push_back(node.number);
      if (rules.threshold == 0 || rules.duration_ms == 0) continue;
      node.losses_ms = recent_losses(node, cluster_.now_ms);
      node.losses_ms.push_back(cluster_.now_ms);
      if (node.losses_ms.size() > rules.threshold) node.losses_ms.erase(node.losses_ms.begin());
      if (node.losses_ms.size() < rules.threshold || room <= 0) continue;
      --room;
      node.losses_ms.clear();
      node.quarantined_until_ms = cluster_.now_ms + rules.duration_ms;
    }
  }

  Derived result_;
  ClusterFacts& cluster_ = result_.cluster;
  const Occasion occasion_;
  std::vector<bool> was_member_;
  const NodeFacts* chosen_ = nullptr;  // a representative node of the network partition that runs the cluster
};

}  // namespace

Derived derive(ClusterFacts facts, Occasion occasion) { return Derivation(std::move(facts), occasion).run(); }

bool survives(const ClusterFacts& facts, Occasion occasion) {
  const auto has_any_vote = [](const ClusterFacts& cluster) {
    return cluster.witness_votes ||
           std::ranges::any_of(cluster.nodes, [](const NodeFacts& node) { return node.vote != 0; });
  };
  const Derived next = derive(facts, occasion);
  return !next.quorum_lost && (!has_any_vote(facts) || has_any_vote(next.cluster));
}

bool members_decide(const ClusterFacts& cluster) {
  if (!are_votes_counted(cluster))
    return cluster.nodes.empty() || std::ranges::any_of(cluster.nodes, &NodeFacts::is_member);
  return decides(electorate_of(cluster), attendance_of(cluster), cluster.witness);
}

bool votes_depend_on_history(const ClusterFacts& cluster) {
  if (cluster.has_site_votes) return false;
  const std::vector<Vote> nodes = attendance_of(cluster);
  const Electorate present = electorate_of(cluster), none{std::vector<std::uint32_t>(nodes.size())};
  const auto votes_while_absent = [](const NodeFacts& node) { return !node.is_member && node.vote != 0; };
  return recount(none, nodes, cluster.witness, cluster.rules).votes != present ||
         (cluster.rules.dynamic && std::ranges::any_of(cluster.nodes, votes_while_absent));
}

}  // namespace clus::membership

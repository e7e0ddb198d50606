#include "model/state/nodes/membership_rows.hpp"

#include <algorithm>
#include <utility>

#include "base/cause.hpp"
#include "base/format.hpp"
#include "model/ground/keys.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/nodes/node_power.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/quorum.hpp"
#include "model/state/nodes/resiliency.hpp"
#include "model/state/nodes/site_voters.hpp"
#include "model/state/nodes/witness.hpp"

namespace clus::model {
namespace {

constexpr char kForcedQuorum[] = "FixQuorum";

}  // namespace

MembershipRows::MembershipRows(Transaction& tx, std::string cluster_id)
    : tx_(tx),
      cluster_id_(std::move(cluster_id)),
      cluster_(tx.read(keys::cluster(cluster_id_)).value_or(Record{})),
      links_(tx, cluster_id_),
      rows_(tx.list(keys::run_nodes(cluster_id_))) {
  const Record quorum = tx.read(keys::run_quorum(cluster_id_)).value_or(Record{});
  facts_.now_ms = tx.context().clock.now();
  facts_.has_quorum = quorum.number(value::kNoQuorum) == 0;
  facts_.witness_votes = quorum.number(value::kWitnessVote) != 0;
  cut_off_ = cut_off_in(quorum);
  read_nodes();
  read_rules();
  stored_ = facts_;
  read_site_votes();
  if (!facts_.has_site_votes) read_witness(quorum);
  if (cluster_.number(value::kOfMachines) != 0) read_waiting_machines();
}

void MembershipRows::read_nodes() {
  const std::set<std::uint32_t> weightless = weightless_nodes(tx_, cluster_id_);
  facts_.nodes.reserve(rows_.size());
  for (const auto& [key, row] : rows_) {
    Node& node = facts_.nodes.emplace_back(facts_in(row, number_at(key)));
    node.weight = weightless.contains(node.number) ? 0 : 1;
    node.has_link = links_.why_isolated(node.number).empty();
    node.is_split_off = is_split() && cut_off_.contains(serial_in(row, node.number));
  }
}

void MembershipRows::read_rules() {
  const Record root = tx_.read(keys::reg(cluster_id_, "")).value_or(Record{});
  const auto choice = tx_.read(keys::reg(cluster_id_, quorum_key::kPath));
  membership::VoteRules& rules = facts_.rules;
  if (choice && choice->number(quorum_key::kType) == quorum_type::kLegacy)
    rules.kind = membership::QuorumKind::DiskOnly;
  rules.dynamic = root.number(kDynamicQuorum, 1) != 0;
  // With a witness, dynamic quorum keeps at least three votes. Clusters of real machines are exempt, because their
  // witness is only simulated.
  rules.keeps_three = cluster_.number(value::kOfMachines) == 0;
  if (const Node* const yields = find(root.number(kYieldingNode)))
    rules.yields = static_cast<std::size_t>(yields - facts_.nodes.data());
  facts_.is_forced = root.number(kForcedQuorum) != 0;
  facts_.quarantine = quarantine_rules(cluster_, root);
}

void MembershipRows::read_site_votes() {
  const auto site = has_site_votes(cluster_) ? SiteVotes::read(tx_, cluster_id_) : std::nullopt;
  if (!site) return;
  facts_.has_site_votes = true;
  facts_.is_forced = false;
  facts_.witness_votes = !site->voter_of_witness().empty();
  for (Node& node : facts_.nodes) node.weight = node.vote = site->weight_of(node.number);
}

// Reads whether the witness is available, and which node owns it. A witness that is merely offline, as all resources
// are without quorum, counts as available. A witness that has failed or that a caller has stopped does not.
void MembershipRows::read_witness(const Record& quorum_row) {
  const std::string id = witness_of(tx_, cluster_id_);
  const auto resource = id.empty() ? std::nullopt : tx_.read(keys::run_resource(cluster_id_, id));
  if (!resource) return;
  const auto state = static_cast<ResourceState>(resource->number(value::kState));
  const bool serves = state != ResourceState::Failed && !is_stopped_witness(*resource);
  facts_.is_witness_online = facts_.has_quorum && state == ResourceState::Online;
  facts_.witness = {true, facts_.has_quorum ? serves : quorum_row.number(value::kWitnessLost) == 0};
  witness_due_ms_ = time_in(*resource, value::kDue);
  if (const auto group = tx_.read(keys::run_group(cluster_id_, resource->text(value::kGroup))))
    facts_.witness_owner = group->number(value::kOwner);
}

// Marks a node as off if it is waiting to join and its machine is absent. The controller daemon detects absent machines
// only for nodes that have joined.
void MembershipRows::read_waiting_machines() {
  for (Node& node : facts_.nodes)
    if (!node.is_member && node.service == membership::Service::Started && !note_presence(node).is_there())
      lose_machine(node);
}

Presence MembershipRows::note_presence(const Node& node) {
  Presence presence = presence_of_node(tx_, name_of(node), is_real(cluster_));
  const Record before = row_of(node);
  if (presence.is_there()) put_presence(row_of(node), presence);
  if (row_of(node) != before) touch(node);
  return presence;
}

MembershipRows::Node* MembershipRows::find(std::uint32_t number) {
  const auto found = std::ranges::lower_bound(facts_.nodes, number, {}, &Node::number);
  return found != facts_.nodes.end() && found->number == number ? &*found : nullptr;
}

Record& MembershipRows::row_of(const Node& node) {
  return rows_[static_cast<std::size_t>(&node - facts_.nodes.data())].second;
}

std::string MembershipRows::name_of(const Node& node) const {
  return tx_.read(keys::reg(cluster_id_, node_path(node.number))).value_or(Record{}).text("NodeName");
}

Error MembershipRows::refusal_of(const Node& node) const {
  if (!node.awaits_network) {
    const Millis seconds = (node.quarantined_until_ms - facts_.now_ms + 999) / 1'000;
    return cause::keep(Error::NodeQuarantined, "The node was lost too often, and joins in " + std::to_string(seconds) +
                                                   " s. \"clusctl node up --clear-quarantine\" lets it join now.");
  }
  if (node.is_split_off)
    return cause::keep(Error::NodeUnreachable,
                       "The node is on the other side of a split. \"clusctl cluster heal\" ends it.");
  const auto member = std::ranges::find_if(facts_.nodes, &Node::is_member);
  const Node& without_link = node.has_link && member != facts_.nodes.end() ? *member : node;
  return cause::keep(Error::NodeUnreachable, links_.why_isolated(without_link.number));
}

Status MembershipRows::start(Node& node) {
  if (node.is_cleared)
    return cause::keep(Error::InvalidState, "The cluster configuration of " + name_of(node) +
                                                " was cleared. Evict the node, and add it again.");
  if (cluster_.number(value::kOfMachines) != 0) {
    const Presence presence = note_presence(node);
    if (!presence.is_there()) return cause::keep(Error::NodeUnreachable, why_absent(name_of(node), presence));
  }
  if (node.service != membership::Service::Started) has_started_any_ = true;
  node.service = membership::Service::Started;
  return {};
}

void MembershipRows::lose_machine(Node& node) {
  node.service = membership::Service::Off;
  put_presence(row_of(node), {});
}

void MembershipRows::heal() {
  cut_off_.clear();
  for (Node& node : facts_.nodes) node.is_split_off = false;
}

void MembershipRows::store(const membership::Derived& derived) {
  facts_ = derived.cluster;
  for (std::size_t i = 0; i < rows_.size(); ++i) store_node(stored_.nodes[i], facts_.nodes[i]);
  store_sides();
  store_quorum();
  log_losses(derived);
  if (derived.quorum_lost) log_quorum("lost", *derived.quorum_lost);
  if (const auto& votes = derived.quorum_regained)
    log_quorum(votes->suffices() || facts_.has_site_votes ? "regained" : "forced", *votes);
}

void MembershipRows::store_node(const Node& before, const Node& node) {
  if (node == before && !touched_.contains(node.number)) return;
  const bool was_off =
      before.service == membership::Service::Off || time_in(row_of(node), power::kOffUntil) > facts_.now_ms;
  if (was_off && node.service != before.service && cluster_.number(value::kOfMachines) == 0)
    put_time(row_of(node), power::kBootedAt, facts_.now_ms);
  put_facts(row_of(node), node);
  // A node that joins at the end of its quarantine has a timer for that already.
  if (const Millis until_ms = node.quarantined_until_ms;
      std::max(until_ms, before.quarantined_until_ms) > facts_.now_ms)
    put_time(row_of(node), power::kStatusTimer, until_ms == node.due_ms ? 0 : until_ms);
  tx_.write(keys::run_node(cluster_id_, node.number), row_of(node));
  if (node.weight != before.weight) {
    const std::string key = keys::reg(cluster_id_, node_path(node.number));
    Record record = tx_.read(key).value_or(Record{});
    record.set_number(kNodeWeight, node.weight);
    tx_.write(key, record);
  }
  const auto line = [&](const std::string& what) {
    return cluster_.text(value::kName) + ": Node " + name_of(node) + " is " + what + ".";
  };
  if (before.is_member && node.awaits_network) tx_.warn_when_done(line("down: no network connects it to the cluster"));
  if (before.awaits_network && node.is_member) tx_.log_when_done(line("up: a network connects it again"));
  if (node.quarantined_until_ms > before.quarantined_until_ms)
    tx_.warn_when_done(line("quarantined for " + std::to_string(facts_.quarantine.duration_ms / 1'000) + " s"));
}

// Updates the set of nodes that a network partition cuts off. If the partition is unchanged, keeps the set, including
// evicted nodes.
void MembershipRows::store_sides() {
  if (is_split() && std::ranges::equal(facts_.nodes, stored_.nodes, {}, &Node::is_split_off, &Node::is_split_off))
    return;
  cut_off_.clear();
  for (const Node& node : facts_.nodes)
    if (node.is_split_off) cut_off_.insert(serial_in(row_of(node), node.number));
}

void MembershipRows::store_quorum() {
  const Record before = tx_.read(keys::run_quorum(cluster_id_)).value_or(Record{});
  Record row = before;
  put_cut_off(row, cut_off_);
  put_number(row, value::kWitnessVote, facts_.witness_votes ? 1 : 0);
  put_number(row, value::kNoQuorum, facts_.has_quorum ? 0 : 1);
  if (facts_.has_quorum != stored_.has_quorum) {
    // All resources go offline without quorum, so record separately whether the witness had failed, and when it is
    // retried.
    const bool misses_witness = !facts_.has_quorum && facts_.witness.configured && !facts_.witness.up;
    put_number(row, value::kWitnessLost, misses_witness ? 1 : 0);
    put_time(row, value::kDue, misses_witness ? witness_due_ms_ : 0);
  }
  if (row != before) tx_.write(keys::run_quorum(cluster_id_), row);
  if (facts_.is_forced == stored_.is_forced) return;
  Record root = tx_.read(keys::reg(cluster_id_, "")).value_or(Record{});
  put_number(root, kForcedQuorum, facts_.is_forced ? 1 : 0);
  tx_.write(keys::reg(cluster_id_, ""), root);
}

// Logs the unexpected loss of nodes or quorum. powershell/readers/EventLog.psm1 parses these lines into event log
// entries of the remaining nodes.
void MembershipRows::log_losses(const membership::Derived& derived) {
  if (derived.gone.empty() && !derived.quorum_lost) return;
  std::vector<std::string> remaining;
  for (const Node& node : facts_.nodes)
    if (node.is_member) remaining.push_back(name_of(node));
  if (remaining.empty()) return;
  const auto log = [&](const std::string& what) {
    tx_.log_when_done(cluster_.text(value::kName) + ": " + what + ". Remaining nodes: " + joined(remaining, ", ") +
                      ".");
  };
  for (const Node& node : facts_.nodes)
    if (node.service != membership::Service::Stopped && std::ranges::count(derived.gone, node.number) != 0)
      log("Node " + name_of(node) + " left unexpectedly");
  if (derived.quorum_lost) log("The cluster stops");
}

void MembershipRows::log_quorum(const char* what, membership::Tally votes) {
  tx_.log_when_done(cluster_.text(value::kName) + ": Quorum is " + what +
                    ". Votes present: " + std::to_string(votes.up) + " of " + std::to_string(votes.total) + ".");
}

}  // namespace clus::model

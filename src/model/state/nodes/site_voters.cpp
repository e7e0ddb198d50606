#include "model/state/nodes/site_voters.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "base/format.hpp"
#include "model/catalog/names.hpp"
#include "model/ground/keys.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/quorum.hpp"
#include "model/state/nodes/witness.hpp"

namespace clus::model {
namespace {

constexpr char kAllVoters[] = "Voters", kDownVoters[] = "VotersDown";
constexpr char kAddVoter[] = R"(Add a voter: run "clusnode join" or "clusnode vote" on another machine.)";

bool names_machine(const std::vector<std::string>& machines, const std::string& machine) {
  return std::ranges::any_of(machines, [&](const std::string& each) { return name_key(each) == name_key(machine); });
}

}  // namespace

bool SiteVoters::has(const std::string& machine) const { return names_machine(all, machine); }
bool SiteVoters::is_up(const std::string& machine) const { return has(machine) && !names_machine(down, machine); }

std::size_t SiteVoters::may_fail() const {
  const std::size_t up = all.size() - down.size();
  return up > needed() ? up - needed() : 0;
}

void put_voters(Record& row, const SiteVoters& voters) {
  row.set_list(kAllVoters, voters.all);
  row.set_list(kDownVoters, voters.down);
}

SiteVoters voters_in(const Record& row) { return {row.list(kAllVoters), row.list(kDownVoters)}; }

std::optional<SiteVoters> read_site_voters(Transaction& tx) {
  const auto row = tx.read(std::string(keys::kVoters));
  return row ? std::optional(voters_in(*row)) : std::nullopt;
}

bool has_site_votes(Transaction& tx, const std::string& cluster_id) {
  const auto cluster = tx.read(keys::cluster(cluster_id));
  return cluster && has_site_votes(*cluster);
}

void take_site_voters(Transaction& tx, const std::string& cluster_id, const SiteVoters& voters) {
  if (auto cluster = tx.read(keys::cluster(cluster_id)); cluster && !has_site_votes(*cluster)) {
    cluster->set_number(kSiteVotesValue, 1);
    tx.write(keys::cluster(cluster_id), *cluster);
  }
  Record row = tx.read(keys::run_quorum(cluster_id)).value_or(Record{});
  if (voters_in(row) == voters) return;
  put_voters(row, voters);
  tx.write(keys::run_quorum(cluster_id), row);
}

std::optional<SiteVotes> SiteVotes::read(Transaction& tx, const std::string& cluster_id) {
  return has_site_votes(tx, cluster_id) ? std::optional(SiteVotes(tx, cluster_id)) : std::nullopt;
}

SiteVotes::SiteVotes(Transaction& tx, const std::string& cluster_id)
    : tx_(&tx), cluster_id_(cluster_id), voters_(voters_in(tx.read(keys::run_quorum(cluster_id)).value_or(Record{}))) {
  for (const auto& [key, row] : tx.list(keys::run_nodes(cluster_id))) {
    const std::uint32_t number = number_at(key);
    const Record node = tx.read(keys::reg(cluster_id, node_path(number))).value_or(Record{});
    nodes_.push_back({number, node.text("NodeName"), state_of(row) == NodeState::Up});
  }
}

bool SiteVotes::is_node(const std::string& machine) const {
  return std::ranges::any_of(nodes_, [&](const Node& node) { return name_key(node.name) == name_key(machine); });
}

std::vector<std::string> SiteVotes::voters_beside_nodes() const {
  std::vector<std::string> others = voters_.all;
  std::erase_if(others, [this](const std::string& voter) { return is_node(voter); });
  return others;
}

std::string SiteVotes::machine_of(std::uint32_t node) const {
  const auto found = std::ranges::find(nodes_, node, &Node::number);
  return found == nodes_.end() ? std::string() : found->name;
}

std::uint32_t SiteVotes::weight_of(std::uint32_t node) const { return voters_.has(machine_of(node)) ? 1 : 0; }

std::string SiteVotes::voter_of(const std::string& resource_id) const {
  const std::vector<std::string> others = voters_beside_nodes();
  if (others.empty()) return {};
  const std::string host = name_key(share_host_of(*tx_, cluster_id_, resource_id));
  const auto named = std::ranges::find(others, host, [](const std::string& voter) { return name_key(voter); });
  return named == others.end() ? others.front() : *named;
}

std::string SiteVotes::voter_of_witness() const {
  const std::string witness = witness_of(*tx_, cluster_id_);
  return witness.empty() ? witness : voter_of(witness);
}

Rejection SiteVotes::objection_to_choice(const std::string& resource_id) const {
  // Accept the witness if it represents an etcd voter, or if the number of voters is odd. With an odd number, the
  // witness has no vote, as on Windows.
  if (!voter_of(resource_id).empty() || voters_.all.size() % 2 != 0) return {};
  return {Error::NotQuorumCapable,
          std::string("The witness of a real cluster represents a voter that is not a node, and the site has none. ") +
              kAddVoter};
}

Rejection SiteVotes::objection_to_online(const std::string& resource_id) const {
  const std::string voter = voter_of(resource_id);
  if (voter.empty() || voters_.is_up(voter)) return objection_to_choice(resource_id);
  return {Error::NodeUnreachable,
          "The witness represents the voter " + voter + R"(, whose etcd does not answer. See "clusnode status".)"};
}

bool SiteVotes::outlives_eviction_of(const std::string& machine) const {
  return std::ranges::any_of(nodes_,
                             [&](const Node& node) { return node.is_up && name_key(node.name) != name_key(machine); });
}

bool SiteVotes::outlives_loss_of(const std::string& machine) const {
  return outlives_eviction_of(machine) && (!voters_.is_up(machine) || voters_.may_fail() > 0);
}

std::vector<std::string> SiteVotes::warnings() const {
  constexpr std::size_t kVotersForTwoLosses = 5;
  std::vector<std::string> found;
  const std::string count = std::to_string(voters_.all.size());
  if (voters_.may_fail() == 0) {
    found.push_back("The cluster stops if any " + std::string(voters_.down.empty() ? "" : "further ") +
                    "voter fails: it needs " + std::to_string(voters_.needed()) + " of " + count + ". " +
                    (voters_.down.empty() ? kAddVoter : "Bring back " + joined(voters_.down, ", ") + "."));
  }
  const std::size_t witnesses = witness_of(*tx_, cluster_id_).empty() ? 0 : 1;
  const std::size_t machines = nodes_.size() + std::max(voters_beside_nodes().size(), witnesses);
  if (machines >= kVotersForTwoLosses && voters_.all.size() < kVotersForTwoLosses) {
    found.push_back("Only " + count + " of " + std::to_string(machines) +
                    R"( machines vote, so the cluster may not survive the loss of two. Run "clusnode vote --voters 5" )"
                    "on machines without a vote.");
  }
  return found;
}

bool represents_voter(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  return has_site_votes(tx, cluster_id) && witness_votes(tx, cluster_id) && is_witness(tx, cluster_id, resource_id);
}

std::string share_host_of(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  const auto resource = tx.read(keys::reg_resource(cluster_id, resource_id));
  if (!resource || !same_name(resource->text("Type"), kShareWitnessType)) return {};
  const std::string path = tx.read(keys::reg_parameters(cluster_id, resource_id)).value_or(Record{}).text("SharePath");
  return path.starts_with("\\\\") ? path.substr(2, path.find('\\', 2) - 2) : std::string();
}

Status check_weight(Transaction& tx, const std::string& cluster_id, std::uint32_t node) {
  const auto votes = SiteVotes::read(tx, cluster_id);
  const std::string machine = votes ? votes->machine_of(node) : std::string();
  if (machine.empty()) return {};
  const std::uint32_t weight = votes->weight_of(node);
  if (tx.read(keys::reg(cluster_id, node_path(node))).value_or(Record{}).number(kNodeWeight, 1) == weight) return {};
  return cause::keep(Error::NotSupported,
                     "In a real cluster, NodeWeight only reports whether a machine is a voter. "
                     "To change that, run as root on " +
                         machine + ": clusnode vote" + (weight == 1 ? " --give-up" : ""));
}

Status check_quorum_choice(Transaction& tx, const std::string& cluster_id) {
  const auto votes = SiteVotes::read(tx, cluster_id);
  const std::string witness = votes ? witness_of(tx, cluster_id) : std::string();
  if (witness.empty()) return {};
  const Record choice = tx.read(keys::reg(cluster_id, quorum_key::kPath)).value_or(Record{});
  if (choice.number(quorum_key::kType) == quorum_type::kLegacy) {
    return cause::keep(Error::NotQuorumCapable,
                       "A real cluster needs a majority of its site's voters, so the witness cannot decide alone. "
                       "Use node and witness majority.");
  }
  const Rejection objection = votes->objection_to_choice(witness);
  return objection.status == Error::None ? Status() : cause::keep(objection.status, objection.why);
}

}  // namespace clus::model

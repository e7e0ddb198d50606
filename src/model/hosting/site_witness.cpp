#include "model/hosting/site_witness.hpp"

#include <algorithm>

#include "failover/running.hpp"
#include "model/catalog/names.hpp"
#include "model/ground/look.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/reconcile.hpp"
#include "model/hosting/settle.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/nodes/witness.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

// Returns whether the witness's state is outdated: Online although its etcd voter is unavailable, or Failed although
// that voter is up.
bool is_witness_behind(Transaction& tx, const std::string& cluster_id, const SiteVotes& votes) {
  const std::string witness = witness_of(tx, cluster_id);
  const auto row = witness.empty() ? std::nullopt : tx.read(keys::run_resource(cluster_id, witness));
  if (!row || !has_quorum(tx, cluster_id) || !Backlog(tx, cluster_id).empty()) return false;
  const bool works = votes.objection_to_online(witness).status == Error::None;
  return resource_state(*row) == (works ? ResourceState::Failed : ResourceState::Online);
}

// Returns whether the cluster's stored votes or quorum disagree with the etcd voters.
bool are_votes_behind(Transaction& tx, const std::string& cluster_id, const SiteVotes& votes) {
  const std::vector<Voter> nodes = read_voters(tx, cluster_id);
  const auto is_behind = [&](const Voter& node) {
    return node.weight != votes.weight_of(node.number) || node.vote != node.weight;
  };
  return std::ranges::any_of(nodes, is_behind) || witness_votes(tx, cluster_id) == votes.voter_of_witness().empty() ||
         (!has_quorum(tx, cluster_id) && std::ranges::any_of(nodes, &Voter::up));
}

bool is_behind_site(Transaction& tx, const std::string& cluster_id) {
  const auto voters = read_site_voters(tx);
  if (!voters || !standing_cluster(tx, cluster_id)) return false;
  const auto votes = SiteVotes::read(tx, cluster_id);
  return !votes || votes->voters() != *voters || are_votes_behind(tx, cluster_id, *votes) ||
         is_witness_behind(tx, cluster_id, *votes);
}

void advance_witness(Transaction& tx, Hosting& hosting, const std::string& cluster_id) {
  auto witness = hosting.load_resource_with_group(witness_of(tx, cluster_id));
  if (!witness) return;
  if (witness->resource().state == ResourceState::Failed)
    failover::Running(witness->group, hosting.world()).terminate(witness->at);
  hosting.advance(witness->group);
}

void write_witness(Transaction& tx, Context context, const Plan& plan, const std::string& voter) {
  const std::string id = make_guid(context.clock, context.random);
  Record key{id, {}};
  key.set_text("Name", kShareWitnessType);
  key.set_text("Type", kShareWitnessType);
  key.set_number("PersistentState", 1);
  write_object(tx, plan.cluster_id, ObjectKind::Resource, key);

  Record parameters{"Parameters", {}};
  parameters.set_text("SharePath", "\\\\" + voter + '\\' + plan.name);
  tx.write(keys::reg_parameters(plan.cluster_id, id), parameters);

  Record row = new_resource_row(tx, plan.cluster_id, id, kShareWitnessType, plan.core_group_id);
  row.set_number(value::kWanted, 1);
  tx.write(keys::run_resource(plan.cluster_id, id), row);
  put_into_group(tx, plan.cluster_id, {id}, plan.core_group_id);

  Record choice{quorum_key::kPath, {}};
  choice.set_text(quorum_key::kDevicePath, "");
  choice.set_text(quorum_key::kResource, id);
  choice.set_number(quorum_key::kType, quorum_type::kHybrid);
  tx.write(keys::reg(plan.cluster_id, quorum_key::kPath), choice);
}

}  // namespace

Status follow_site_voters(Context context, const std::string& cluster_id) {
  const auto is_behind =
      look<bool>(context, cluster_id, [&](Transaction& tx) -> Result<bool> { return is_behind_site(tx, cluster_id); });
  if (!is_behind || !*is_behind) return is_behind.error();
  context.only_looks = true;
  const Status followed = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    const auto voters = read_site_voters(tx);
    if (!voters || !standing_cluster(tx, cluster_id)) return {};
    take_site_voters(tx, cluster_id, *voters);
    MembershipRows rows(tx, cluster_id);
    Hosting hosting(tx, context, cluster_id);
    reconcile(rows, hosting, {membership::Occasion::Kind::Decision});
    const auto votes = SiteVotes::read(tx, cluster_id);
    if (votes && is_witness_behind(tx, cluster_id, *votes)) advance_witness(tx, hosting, cluster_id);
    return {};
  });
  return and_settle(followed, context, cluster_id);
}

void begin_with_site_votes(Transaction& tx, Context context, const Plan& plan) {
  const auto voters = read_site_voters(tx);
  if (!voters) return;
  take_site_voters(tx, plan.cluster_id, *voters);
  const auto votes = SiteVotes::read(tx, plan.cluster_id);
  const std::vector<std::string> others = votes ? votes->voters_beside_nodes() : std::vector<std::string>();
  if (others.size() == 1) write_witness(tx, context, plan, others.front());
  MembershipRows rows(tx, plan.cluster_id);
  reconcile(rows, context, {membership::Occasion::Kind::Decision});
}

void drop_witness_on(Transaction& tx, Context context, const std::string& cluster_id, std::uint32_t node) {
  const auto votes = SiteVotes::read(tx, cluster_id);
  const std::string witness = votes ? witness_of(tx, cluster_id) : std::string();
  if (witness.empty() || name_key(share_host_of(tx, cluster_id, witness)) != name_key(votes->machine_of(node))) return;
  const std::string key = keys::reg(cluster_id, quorum_key::kPath);
  Record choice = tx.read(key).value_or(Record{});
  choice.remove(quorum_key::kResource);
  choice.remove(quorum_key::kDevicePath);
  choice.set_number(quorum_key::kType, quorum_type::kNodeMajority);
  tx.write(key, choice);

  const std::string group = tx.read(keys::run_resource(cluster_id, witness)).value_or(Record{}).text(value::kGroup);
  erase_resource(tx, cluster_id, witness);
  take_out_of_group(tx, cluster_id, {witness}, group);
  touch_holder(tx, cluster_id, ObjectKind::Resource);
  Hosting(tx, context, cluster_id).put_on_agenda(group);
}

}  // namespace clus::model

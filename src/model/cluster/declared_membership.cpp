#include "model/cluster/declared_membership.hpp"

#include "base/cause.hpp"
#include "model/cluster/computers.hpp"
#include "model/hosting/reconcile.hpp"
#include "model/hosting/settle.hpp"

namespace clus::model {
namespace {

Status declare_node(MembershipRows& rows, const std::string& cluster_id, const DeclaredNode& declared) {
  membership::NodeFacts* const node = rows.find(declared.number);
  if (node == nullptr) return Error::NodeNotFound;
  const Millis now_ms = rows.facts().now_ms;
  node->is_split_off = declared.is_split_off;
  if (node->is_cleared && !declared.is_cleared)
    return cause::keep(Error::InvalidState, "A cleared node stays cleared. Evict the node, and add it again.");
  if (declared.is_cleared && !node->is_cleared) {
    const bool is_off = declared.service.value_or(node->service) == membership::Service::Off;
    free_computer_of_node(rows.tx(), cluster_id, declared.number, is_off);
    node->is_cleared = true;
  }
  if (declared.is_quarantined != (node->quarantined_until_ms > now_ms))
    node->quarantined_until_ms = declared.is_quarantined ? now_ms + rows.facts().quarantine.duration_ms : 0;
  node->losses_ms = membership::recent_losses(*node, now_ms);
  node->losses_ms.resize(declared.losses, now_ms);
  const membership::Service service = declared.service.value_or(node->service);
  if (service == membership::Service::Started && (!node->is_member || node->is_cleared)) return rows.start(*node);
  node->service = service;
  return {};
}

}  // namespace

Status declare_membership(Context context, const std::string& cluster_id, const std::vector<DeclaredNode>& nodes,
                          const std::optional<DeclaredVotes>& votes, std::optional<bool> is_forced) {
  return change_conditions(context, cluster_id, [&](Transaction& tx, Hosting& hosting) -> Status {
    if (is_real(tx, cluster_id))
      return cause::keep(Error::NotSupported, "The machines of a real cluster decide the states of its nodes.");
    MembershipRows rows(tx, cluster_id);
    for (const DeclaredNode& declared : nodes)
      if (const Status done = declare_node(rows, cluster_id, declared); !done) return done;
    membership::ClusterFacts& facts = rows.facts();
    facts.quarantine.threshold = 0;
    facts.is_forced = is_forced.value_or(facts.is_forced);
    if (votes) {
      for (membership::NodeFacts& node : facts.nodes) node.vote = votes->nodes.contains(node.number) ? 1 : 0;
      facts.witness_votes = votes->witness && facts.witness.configured;
    }
    using Kind = membership::Occasion::Kind;
    if (reconcile(rows, hosting, {votes ? Kind::Nodes : Kind::Decision}).quorum_lost ||
        !membership::members_decide(facts))
      return cause::keep(Error::InvalidState, "The nodes that are up would not have a majority of the votes.");
    return {};
  });
}

}  // namespace clus::model

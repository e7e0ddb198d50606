#include "model/cluster/laid_membership.hpp"

#include "base/cause.hpp"
#include "model/cluster/computers.hpp"
#include "model/hosting/reconcile.hpp"
#include "model/hosting/settle.hpp"

namespace clus::model {
namespace {

Status lay_node(MembershipRows& rows, const std::string& cluster_id, const LaidNode& laid) {
  membership::NodeFacts* const node = rows.find(laid.number);
  if (node == nullptr) return Error::NodeNotFound;
  const Millis now_ms = rows.facts().now_ms;
  node->is_split_off = laid.is_split_off;
  if (node->is_cleared && !laid.is_cleared)
    return cause::keep(Error::InvalidState, "A cleared node stays cleared. Evict the node, and add it again.");
  if (laid.is_cleared && !node->is_cleared) {
    const bool is_off = laid.service.value_or(node->service) == membership::Service::Off;
    free_computer_of_node(rows.tx(), cluster_id, laid.number, is_off);
    node->is_cleared = true;
  }
  if (laid.is_quarantined != (node->quarantined_until_ms > now_ms))
    node->quarantined_until_ms = laid.is_quarantined ? now_ms + rows.facts().quarantine.duration_ms : 0;
  node->losses_ms = membership::recent_losses(*node, now_ms);
  node->losses_ms.resize(laid.losses, now_ms);
  const membership::Service service = laid.service.value_or(node->service);
  if (service == membership::Service::Started && (!node->is_member || node->is_cleared)) return rows.start(*node);
  node->service = service;
  return {};
}

}  // namespace

Status lay_membership(Context context, const std::string& cluster_id, const std::vector<LaidNode>& nodes,
                      const std::optional<LaidVotes>& votes) {
  return change_conditions(context, cluster_id, [&](Transaction& tx, Hosting& hosting) -> Status {
    if (is_real(tx, cluster_id))
      return cause::keep(Error::NotSupported, "The machines of a real cluster decide the states of its nodes.");
    MembershipRows rows(tx, cluster_id);
    for (const LaidNode& laid : nodes)
      if (const Status done = lay_node(rows, cluster_id, laid); !done) return done;
    membership::ClusterFacts& facts = rows.facts();
    facts.quarantine.threshold = 0;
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

// Control codes of clusters and nodes as a whole.
#include "api/control/answers.hpp"
#include "base/log.hpp"
#include "model/cluster/outage.hpp"
#include "model/properties/property_list.hpp"
#include "model/state/nodes/quorum.hpp"

namespace clus::api {
namespace {

Bytes check_voter(const Request& request, model::VoterLoss loss) {
  const auto voter = request.text();
  if (!voter) return voter.error();
  const auto kept = model::keeps_quorum_without(request.context(), request.cluster_id(), *voter, loss);
  if (!kept) return kept.error();
  return model::number_bytes(static_cast<std::uint32_t>(*kept ? CLUSTER_QUORUM_MAINTAINED : CLUSTER_QUORUM_LOST));
}

}  // namespace

Bytes service_account(const Request& request) {
  const auto key = request.key();
  return key ? Bytes(model::text_bytes("LocalSystem")) : key.error();
}

Bytes check_voter_evict(const Request& request) { return check_voter(request, model::VoterLoss::Evicted); }
Bytes check_voter_down(const Request& request) { return check_voter(request, model::VoterLoss::Down); }

// Every node that takes part leaves at the same moment, and stays away until somebody brings it back.
Bytes shut_down(const Request& request) {
  const auto view = request.target.cluster.look();
  if (!view) return view.error();
  std::vector<std::uint32_t> active;
  for (const model::NodeView& node : (*view)->nodes)
    if (node.state == NodeState::Up || node.state == NodeState::Paused) active.push_back(node.number);
  const Status stopped = model::take_nodes_down(request.context(), request.cluster_id(), active);
  if (stopped) log::info("the cluster " + (*view)->name + " is shut down");
  return done(stopped);
}

}  // namespace clus::api

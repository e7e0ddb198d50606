// The functional level of a cluster.
#include <algorithm>

#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "base/callback.hpp"
#include "model/cluster/upgrade.hpp"
#include "model/state/refusals.hpp"

using namespace clus;
using namespace clus::api;

namespace {

// NodeDown: an upgrade takes all nodes.
Status check_upgrade(const model::ClusterView& view) {
  const auto is_up = [](const model::NodeView& node) {
    return node.state == NodeState::Up || node.state == NodeState::Paused;
  };
  return std::all_of(view.nodes.begin(), view.nodes.end(), is_up) ? Error::None : Error::NodeDown;
}

}  // namespace

DWORD WINAPI ClusterUpgradeFunctionalLevel(HCLUSTER hCluster, BOOL perform,
                                           PCLUSTER_UPGRADE_PROGRESS_CALLBACK pfnProgressCallback, PVOID pvCallbackArg) {
  return guard([&]() -> Status {
    const auto cluster = perform ? changeable_cluster(hCluster) : cluster_of(hCluster);
    if (!cluster) return cluster.error();
    if (const Status met = (*cluster)->reach(); !met) return met;
    const auto tell = [&](CLUSTER_UPGRADE_PHASE phase) {
      if (!perform || !pfnProgressCallback) return;
      const cause::Interlude interlude;
      run_callback([&] { pfnProgressCallback(pvCallbackArg, phase); });
    };
    tell(ClusterUpgradePhaseInitialize);
    tell(ClusterUpgradePhaseValidatingUpgrade);
    const auto view = (*cluster)->look();
    if (!view) return view.error();
    const Status possible = check_upgrade(**view);
    const model::Context context = (*cluster)->model();
    const auto planned = model::foresee_upgrade(context, **view);
    // A forced quorum always has nodes that are down, and is the better reason.
    if (!possible && planned.error() != model::refusal::kQuorumIsForced) return possible;
    if (!planned) return planned.error();
    if (perform && planned->to != planned->from) {
      tell(ClusterUpgradePhaseUpgradingComponents);
      tell(ClusterUpgradePhaseInstallingNewComponents);
      if (const auto raised = model::upgrade_cluster(context, (*cluster)->id(), false); !raised) return raised.error();
    }
    tell(ClusterUpgradePhaseUpgradeComplete);
    return {};
  });
}

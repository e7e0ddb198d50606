#include "model/hosting/first_start.hpp"

#include <algorithm>
#include <utility>

#include "failover/planner.hpp"
#include "failover/subnets.hpp"
#include "model/ground/look.hpp"
#include "model/hosting/group_store.hpp"
#include "model/hosting/settle.hpp"
#include "model/state/groups/group_simulation.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/identity.hpp"

namespace clus::model {
namespace {

// Returns the status with which a simulated resource's pending start will end, or None if no start is pending.
Error outcome_of_pending_start(const failover::Resource& resource, const RunnerState& runner_state) {
  if (resource.state != ResourceState::OnlinePending || !runner_state.runner.empty()) return Error::None;
  const Pledge& pledge = runner_state.pledge;
  return pledge.report && pledge.at_ms <= resource.order.deadline_ms ? pledge.report->status : Error::Timeout;
}

std::vector<Error> first_statuses(const failover::Group& group, const Dispatch& dispatch) {
  const std::vector<failover::Resource>& all = group.resources;
  std::vector<Error> statuses(all.size(), Error::None);
  const auto note = [&](std::size_t at, Error status) {
    if (statuses[at] == Error::None) statuses[at] = status;
  };
  for (const failover::Happening& each : group.journal)
    if (const auto* failed = std::get_if<failover::Failed>(&each)) note(failed->resource, failed->failure.status);

  std::vector<bool> comes_online(all.size(), false);
  for (std::size_t i = 0; i < all.size(); ++i) {
    const Error outcome = outcome_of_pending_start(all[i], dispatch.errand_of(all[i].id));
    note(i, outcome);
    comes_online[i] = all[i].state == ResourceState::Online ||
                      (all[i].state == ResourceState::OnlinePending && outcome == Error::None);
  }
  for (std::size_t i = 0; i < all.size(); ++i)
    for (const auto& any_of : all[i].needs) {
      if (std::ranges::any_of(any_of, [&](std::size_t provider) { return comes_online[provider]; })) continue;
      for (const std::size_t provider : any_of) note(i, statuses[provider]);
    }
  return statuses;
}

}  // namespace

std::vector<Error> start_new_group(Transaction& tx, Context context, const std::string& cluster_id,
                                   const std::string& group_id, std::vector<failover::Node> nodes,
                                   const std::vector<faults::Fault>& first_faults) {
  failover::World world;
  world.now_ms = context.clock.now();
  world.nodes = std::move(nodes);
  Dispatch dispatch(tx, cluster_id, world);
  world.mailbox = &dispatch;
  GroupStore groups(tx, context, cluster_id, world, dispatch);
  auto group = groups.load(group_id);
  if (!group) return {};

  faults::Simulation at_once;
  if (context.simulation) at_once.scenario = simulation_for(tx, cluster_id, group_id, *context.simulation).scenario;
  at_once.scenario.insert(at_once.scenario.begin(), first_faults.begin(), first_faults.end());
  for (faults::Fault& fault : at_once.scenario) fault.delay_ms.reset();
  dispatch.simulate(group_id, std::move(at_once));
  failover::advance(*group, world);
  std::vector<Error> statuses = first_statuses(*group, dispatch);  // must precede save(), which clears the journal
  groups.save(*group);
  for (const failover::Resource& each : group->resources)
    if (each.state == ResourceState::Online) record_identity(tx, cluster_id, each);
  return statuses;
}

Result<Starts> look_at_starts(Context context, const std::string& cluster_id, const std::string& group_id) {
  bool is_due = false;
  auto found = look<Starts>(context, cluster_id, [&](Transaction& tx) -> Result<Starts> {
    is_due = Agenda(tx, cluster_id).next(context.clock.now()).work != Agenda::Work::None;
    Hosting hosting(tx, context, cluster_id);
    const auto group = hosting.load(group_id);
    if (!group) return refusal::kGroupGone;
    Prospects prospects(tx, cluster_id, hosting);
    Starts starts{prospects.of(*group, std::nullopt, Goal::Settled).outcome == Error::IoPending};
    const std::vector<bool> standby = failover::on_standby(*group);
    for (std::size_t i = 0; i < group->resources.size(); ++i) {
      Prospect& each = starts.resources.emplace_back(prospects.of(*group, i, Goal::Online));
      starts.go_on = starts.go_on || each.outcome == Error::IoPending;
      const failover::Resource& resource = group->resources[i];
      if (resource.state == ResourceState::Online || standby[i]) each = {};
      if (resource.state == ResourceState::Failed) each = {resource.status, why_failed(resource, hosting.world())};
    }
    return starts;
  });
  // Apply due timers, such as restarts. Errors are ignored, because the elected clusnode daemon applies them, too.
  if (found && is_due) (void)settle_groups(context, cluster_id);
  return found;
}

}  // namespace clus::model

#include "model/hosting/first_start.hpp"

#include <utility>

#include "failover/planner.hpp"
#include "model/hosting/group_store.hpp"
#include "model/state/groups/group_simulation.hpp"

namespace clus::model {

failover::Group start_new_group(Transaction& tx, Context context, const std::string& cluster_id,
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
  groups.save(*group);
  return *std::move(group);
}

}  // namespace clus::model

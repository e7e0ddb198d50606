#include "sim/forming.hpp"

#include <vector>

#include "model/cluster/attempt.hpp"

namespace clus::sim {

std::string form_cluster(World& world, model::Context context, std::size_t nodes) {
  model::Plan plan;
  plan.name = "C";
  std::vector<model::PlannedMember> members;
  for (std::size_t i = 0; i < nodes; ++i) {
    plan.nodes.push_back("N" + std::to_string(i + 1));
    members.push_back({i, NodeState::Up, 0});
  }
  model::complete_plan(plan, world.clock, world.random);
  world.check(
      model::reserve(context, plan) && model::form(context, plan, members) && model::complete(context, plan, members),
      "no cluster to begin with");
  return plan.cluster_id;
}

}  // namespace clus::sim

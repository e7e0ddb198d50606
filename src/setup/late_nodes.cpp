#include "setup/late_nodes.hpp"

#include <algorithm>

#include "membership/form.hpp"
#include "membership/quorum.hpp"

namespace clus::setup {
namespace {

using model::PlannedMember;

// Returns how many of the up nodes can be made to join late while the others still form a majority.
std::size_t spare_nodes(const model::Plan& plan, const std::vector<PlannedMember>& members) {
  const auto up = static_cast<std::size_t>(std::ranges::count(members, NodeState::Up, &PlannedMember::state));
  const std::size_t needed = membership::majority_of(static_cast<std::uint32_t>(plan.nodes.size()));
  return plan.of_machines || up < needed ? 0 : up - needed;
}

bool is_asked_to_be_late(const PhaseFaults& injected, const model::Plan& plan, const PlannedMember& member) {
  return member.state == NodeState::Up && injected.predict_return(plan.nodes[member.node]) != 0;
}

// Returns an upper bound for how long CreateCluster can continue after its last commit.
Millis remaining_time(const config::Config& config, const PhaseFaults& injected, const model::Plan& plan) {
  Millis time_ms = config.timeouts.create_ms + config.scenario.pace_ms;
  const auto addresses = static_cast<std::uint32_t>(plan.addresses.size());
  for (const auto& each : membership::closing_phases(addresses, plan.name_resource != model::NameResource::None))
    time_ms += injected.predict(each.phase).delay_ms.value_or(0);
  return time_ms;
}

}  // namespace

void predict_late_nodes(const Environment& environment, const PhaseFaults& injected, const model::Plan& plan,
                        std::vector<PlannedMember>& members) {
  std::size_t spare = spare_nodes(plan, members);
  for (PlannedMember& member : members) {
    if (spare == 0 || !is_asked_to_be_late(injected, plan, member)) continue;
    --spare;
    member.state = NodeState::Down;
    member.due_ms = environment.clock.now() + member.again_ms;
  }
}

bool hold_back_late_nodes(const Environment& environment, PhaseFaults& injected, const model::Plan& plan,
                          std::vector<PlannedMember>& members) {
  const config::Config& config = environment.config;
  const std::size_t most = spare_nodes(plan, members);
  std::size_t late = 0;
  for (PlannedMember& member : members) {
    if (!is_asked_to_be_late(injected, plan, member)) continue;
    const std::string& node = plan.nodes[member.node];
    if (late == most) {
      config.warnings().advise_of_no_effect(
          "The delay of " + node + " after CreateCluster",
          plan.of_machines ? "that node is a machine" : "the call returns only with a majority of the nodes up");
      continue;
    }
    const Millis delay_ms = injected.trigger_return(environment.model(), node);
    if (delay_ms == 0) continue;  // another program has cleared or consumed the fault
    ++late;
    member.state = NodeState::Down;
    member.joins_for_ms = (delay_ms + 1) / 2;
    // Set a late join time as a fallback, in case this process dies. Normally start_late_nodes() sets the exact time.
    member.due_ms = environment.clock.now() + remaining_time(config, injected, plan) + member.joins_for_ms;
  }
  return late != 0;
}

}  // namespace clus::setup

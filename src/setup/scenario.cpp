#include "setup/scenario.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/text.hpp"
#include "faults/at_phase.hpp"
#include "membership/walk.hpp"
#include "model/names.hpp"

namespace clus::setup {
namespace {

std::vector<faults::Fault> faults_of_entry(const config::Scenario& scenario, const std::string& key) {
  std::vector<faults::Fault> all;
  const auto entries = scenario.nodes.find(key);
  if (entries == scenario.nodes.end()) return all;
  for (const config::Fault& entry : entries->second)
    all.push_back({.kind = faults::Kind::Phase, .phase = entry.phase, .times = entry.once ? 1u : faults::kAlways,
                   .delay_ms = entry.delay_ms, .status = entry.status, .hangs = entry.unreachable});
  return all;
}

NodeScenario scenario_of_node(const config::Scenario& scenario, const std::string& node) {
  return {faults_of_entry(scenario, model::name_key(node)), faults_of_entry(scenario, std::string(faults::kEvery))};
}

// A clean-up is one step whatever it follows.
std::uint32_t number_of(Phase step) {
  return static_cast<std::uint32_t>(step == Phase::FailureCleanup ? Phase::CleanupNode : step);
}

// A fault without a phase holds for every step. A clean-up is not asked whether it may: there it can only come late or
// not at all, and to fail with a status it has to be named.
bool applies(const faults::Fault& fault, Phase step) {
  if (fault.phase != 0) return fault.phase == number_of(step);
  return number_of(step) != static_cast<std::uint32_t>(Phase::CleanupNode) || fault.status == Error::None;
}

// What happens to a node in a step: its own faults, or if it has none there everybody's.
Behaviour take_step(NodeScenario& node, Phase step) {
  const faults::Applies is_met = [step](const faults::Fault& fault) { return applies(fault, step); };
  for (std::vector<faults::Fault>* const list : {&node.own, &node.everybodys}) {
    const faults::Effect effect = faults::effect_of(*list, is_met);
    faults::use_up(*list, is_met);
    const Behaviour found{effect.hangs ? Error::NodeUnreachable : effect.status, effect.delay_ms.value_or(0)};
    if (effect.has_outcome() || found.delay_ms != 0) return found;
  }
  return {};
}

// From a step on until one fails: the time of all of them, and why it ends.
Behaviour go(NodeScenario node, Phase first) {
  Behaviour sum;
  for (std::optional<Phase> at = first; at && sum.status == Error::None; at = membership::step_after(membership::kCreateSteps, *at)) {
    const Behaviour one = take_step(node, *at);
    sum = {one.status, sum.delay_ms + one.delay_ms};
  }
  return sum;
}

}  // namespace

Behaviour ScenarioRun::next(const std::string& node, Phase step) {
  if (scenario_.nodes.empty()) return {};
  const auto [left, is_new] = left_.try_emplace(model::name_key(node));
  if (is_new) left->second = scenario_of_node(scenario_, node);
  return take_step(left->second, step);
}

Behaviour ScenarioRun::rest_of_the_way(const std::string& node, Phase step) const {
  const auto left = left_.find(model::name_key(node));
  return go(left == left_.end() ? scenario_of_node(scenario_, node) : left->second, step);
}

Error rejoin(const config::Scenario& scenario, const std::string& node) {
  for (const faults::Fault& fault : scenario.phases)
    for (const Phase step : membership::kCreateSteps)
      if (fault.times == faults::kAlways && fault.has_outcome() && faults::is_at_phase(fault, faults::kCreate, step, node)) return fault.status;
  NodeScenario lasting = scenario_of_node(scenario, node);
  for (std::vector<faults::Fault>* const list : {&lasting.own, &lasting.everybodys})
    std::erase_if(*list, [](const faults::Fault& fault) { return fault.times != faults::kAlways; });
  return go(std::move(lasting), membership::kCreateSteps.front()).status;
}

bool delays_phases(const config::Scenario& scenario) {
  for (const auto& [node, entries] : scenario.nodes)
    if (std::ranges::any_of(entries, [](const config::Fault& each) { return each.delay_ms != 0; })) return true;
  return std::ranges::any_of(scenario.phases, [](const faults::Fault& each) { return each.delay_ms.value_or(0) != 0; });
}

// An entry always yields the fault for its start: so it exempts its resource from the entry for all.
faults::Simulation simulation_of(const config::Config& config) {
  const config::Timeouts usual;
  faults::Simulation simulation{config.timeouts.online_ms, config.timeouts.offline_ms};
  for (const auto& [name, entry] : config.scenario.resources) {
    auto& all = simulation.scenario;
    all.push_back({.name = name, .step = faults::Step::Start, .delay_ms = entry.online_ms});
    if (entry.status != Error::None)
      all.push_back({.name = name, .step = faults::Step::Start, .nodes = {entry.nodes.begin(), entry.nodes.end()}, .status = entry.status});
    if (entry.offline_ms) all.push_back({.name = name, .step = faults::Step::Stop, .delay_ms = entry.offline_ms});
  }
  simulation.is_default = simulation.scenario.empty() && simulation.start_ms == usual.online_ms && simulation.stop_ms == usual.offline_ms;
  simulation.is_strict = config.strict;
  if (config.strict) simulation.is_default = false;
  simulation.is_instant = config.is_instant && config.engine == config::Engine::Embedded;  // a site may have real resources
  return simulation;
}

}  // namespace clus::setup

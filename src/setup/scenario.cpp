#include "setup/scenario.hpp"

#include <optional>

#include "base/text.hpp"
#include "membership/walk.hpp"
#include "model/names.hpp"

namespace clus::setup {
namespace {

constexpr char kEvery[] = "*";

Error status_of(const config::Fault& fault) { return fault.unreachable ? Error::NodeUnreachable : fault.status; }

// A clean-up is one step whatever it follows.
std::uint32_t number_of(Phase step) {
  return static_cast<std::uint32_t>(step == Phase::FailureCleanup ? Phase::CleanupNode : step);
}

// A fault without a phase holds for every step. A clean-up is not asked whether it may: there it can only come late or
// not at all, and to fail with a status it has to be named.
bool applies(const config::Fault& fault, Phase step) {
  if (fault.phase != 0) return fault.phase == number_of(step);
  return number_of(step) != static_cast<std::uint32_t>(Phase::CleanupNode) || fault.unreachable ||
         fault.status == Error::None;
}

// What happens to a node in a step: its own faults, or if it has none there everybody's. They follow each other up to the
// first with a status: what only takes time hides nothing. `happens` is asked about those that happen once.
template <class Happens>
Behaviour look(const config::Scenario& scenario, const std::string& node, Phase step, const Happens& happens) {
  for (const std::string& entry : {model::name_key(node), std::string(kEvery)}) {
    const auto faults = scenario.nodes.find(entry);
    if (faults == scenario.nodes.end()) continue;
    Behaviour found;
    for (std::size_t i = 0; i < faults->second.size(); ++i) {
      const config::Fault& fault = faults->second[i];
      if (!applies(fault, step) || (fault.once && !happens(entry, i))) continue;
      found = {status_of(fault), found.delay_ms + fault.delay_ms};
      if (found.status != Error::None) return found;
    }
    if (found.delay_ms != 0) return found;
  }
  return {};
}

// From a step on until one fails: the time of all of them, and why it ends.
template <class Step>
Behaviour go(Phase first, const Step& step) {
  Behaviour sum;
  for (std::optional<Phase> at = first; at && sum.status == Error::None; at = membership::step_after(membership::kCreateSteps, *at)) {
    const Behaviour one = step(*at);
    sum = {one.status, sum.delay_ms + one.delay_ms};
  }
  return sum;
}

}  // namespace

Behaviour ScenarioRun::look(const std::string& node, Phase step, Used& used) const {
  return setup::look(scenario_, node, step, [&](const std::string& entry, std::size_t fault) {
    return used.insert({model::name_key(node) + '\n' + entry, fault}).second;
  });
}

Behaviour ScenarioRun::next(const std::string& node, Phase step) { return look(node, step, used_); }

Behaviour ScenarioRun::rest_of_the_way(const std::string& node, Phase step) const {
  Used used = used_;
  return go(step, [&](Phase each) { return look(node, each, used); });
}

Error rejoin(const config::Scenario& scenario, const std::string& node) {
  const auto over = [](const std::string&, std::size_t) { return false; };
  return go(membership::kCreateSteps.front(), [&](Phase step) { return look(scenario, node, step, over); }).status;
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
  return simulation;
}

}  // namespace clus::setup

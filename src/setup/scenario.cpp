#include "setup/scenario.hpp"

#include "setup/phase_faults.hpp"

namespace clus::setup {

Error rejoin(const config::Scenario& scenario, const std::string& node) { return PhaseFaults::lasting_error(scenario, node); }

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
  simulation.is_instant = config.is_instant && config.engine == config::Engine::Embedded;  // a site may have real resources
  return simulation;
}

}  // namespace clus::setup

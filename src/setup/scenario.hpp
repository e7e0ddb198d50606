#pragma once
// How virtual nodes and resources behave: the faults of the configuration, looked up.
#include <cstdint>
#include <set>
#include <string>
#include <utility>

#include "base/clock.hpp"
#include "base/cluster_types.hpp"
#include "config/config.hpp"
#include "faults/fault.hpp"

namespace clus::setup {

struct Behaviour {
  Error status = Error::None;
  Millis delay_ms = 0;
};

// The faults as one setup call meets them: those that happen once are used up by it.
class ScenarioRun {
 public:
  explicit ScenarioRun(const config::Scenario& scenario) : scenario_(scenario) {}

  Behaviour next(const std::string& node, Phase step);

  // As it would be now, with nothing used up: time until a member that is left at `step` has joined by itself, or why it
  // will not.
  Behaviour rest_of_the_way(const std::string& node, Phase step) const;

 private:
  using Used = std::set<std::pair<std::string, std::size_t>>;   // folded node with the entry, and number of its fault

  Behaviour look(const std::string& node, Phase step, Used& used) const;

  const config::Scenario& scenario_;
  Used used_;
};

// What comes of a member that tries to join by itself once its time has come. Faults that happen once are over by then.
Error rejoin(const config::Scenario& scenario, const std::string& node);

// Returns the times of resources, and the faults that the scenario has for them.
faults::Simulation simulation_of(const config::Config& config);

}  // namespace clus::setup

#pragma once
// How virtual nodes and resources behave: the scenario of the configuration, as faults.
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/clock.hpp"
#include "base/cluster_types.hpp"
#include "config/config.hpp"
#include "faults/fault.hpp"

namespace clus::setup {

struct Behaviour {
  Error status = Error::None;
  Millis delay_ms = 0;
};

// The faults that a scenario has for one node. One that `hangs` stands for a node that does not answer.
struct NodeScenario {
  std::vector<faults::Fault> own, everybodys;
};

// The faults as one setup call meets them. Each node has a copy, on which it uses up those that happen once.
class ScenarioRun {
 public:
  explicit ScenarioRun(const config::Scenario& scenario) : scenario_(scenario) {}

  Behaviour next(const std::string& node, Phase step);

  // As it would be now, with nothing used up: time until a member that is left at `step` has joined by itself, or why it
  // will not.
  Behaviour rest_of_the_way(const std::string& node, Phase step) const;

 private:
  const config::Scenario& scenario_;
  std::map<std::string, NodeScenario> left_;   // by folded name, of the nodes that were asked
};

// What comes of a member that tries to join by itself once its time has come. Faults that happen once are over by then.
Error rejoin(const config::Scenario& scenario, const std::string& node);

bool delays_phases(const config::Scenario& scenario);

// Returns the times of resources, and the faults that the scenario has for them.
faults::Simulation simulation_of(const config::Config& config);

}  // namespace clus::setup

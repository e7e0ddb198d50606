#pragma once
// Stores in a group's row how its resources are simulated: start and stop durations, and injected faults. The settings
// come from the last process that gave the group a command, so that other processes simulate later starts and stops
// alike. A process that causes an event, such as a node loss, replaces them only if its own are not the defaults.
#include <optional>
#include <string>
#include <vector>

#include "faults/fault.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

bool has_simulation(const Record& group_row);

// Returns the simulation settings in a group's row. Returns nothing if the row has none.
std::optional<faults::Simulation> simulation_in(const Record& group_row);

// Returns the simulation settings `configured`, keeping only the injected faults that apply to the group's resources.
faults::Simulation simulation_for(Transaction& tx, const std::string& cluster_id, const std::string& group_id,
                                  const faults::Simulation& configured);

void put_simulation(Record& group_row, const faults::Simulation& simulation);

}  // namespace clus::model

#pragma once
// The configuration by which the resources of a group are simulated. Orders follow each other long after a command, and
// whichever program looks then gives them. So the row of the group keeps the times and the scenario of the program that
// has commanded it last.
#include <optional>
#include <string>
#include <vector>

#include "faults/fault.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Returns the names by which a scenario may mean a resource, the best first.
std::vector<std::string> names_in_scenario(const Record& resource);

bool has_simulation(const Record& group_row);

// Returns nothing for a group that only released libraries have commanded.
std::optional<faults::Simulation> simulation_in(const Record& group_row);

// Returns a program's configuration with those faults of its scenario that concern the group.
faults::Simulation simulation_for(Transaction& tx, const std::string& cluster_id, const std::string& group_id,
                                  const faults::Simulation& configured);

void put_simulation(Record& group_row, const faults::Simulation& simulation);

}  // namespace clus::model

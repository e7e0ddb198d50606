#pragma once
// The maintenance mode of a real application, unit or agent. It lasts until it is ended, or the resource leaves the
// state Online. docs/operations/resources.md
#include <cstdint>
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

// Returns how often the mode was switched since the resource came online. It is on while that is odd. So a runner that
// looks late still sees that there was a maintenance.
std::uint32_t maintenance_switches_in(const Record& row);

// InvalidFunction: the resource is simulated, or of another type. InvalidState: it is not online.
Result<bool> read_real_maintenance(Context context, const std::string& cluster_id, const std::string& resource_id);
Status set_real_maintenance(Context context, const std::string& cluster_id, const std::string& resource_id, bool is_on);

}  // namespace clus::model

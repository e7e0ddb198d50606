#pragma once
// The maintenance mode of a real application, systemd unit or OCF agent. The mode lasts until it is turned off, or the
// resource leaves the Online state. See docs/operations/resources.md.
#include <cstdint>
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

// Returns how often maintenance mode was toggled since the resource came online; odd means on. Unlike a flag, the count
// reveals a maintenance that began and ended between two reads.
std::uint32_t maintenance_switches_in(const Record& row);

// These read and set maintenance mode. They fail with InvalidFunction for a simulated resource or an unsupported type,
// and with InvalidState if the resource is not online.
Result<bool> read_real_maintenance(Context context, const std::string& cluster_id, const std::string& resource_id);
Status set_real_maintenance(Context context, const std::string& cluster_id, const std::string& resource_id, bool is_on);

}  // namespace clus::model

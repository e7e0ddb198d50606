#pragma once
// The faults that a cluster keeps, through the test interface. So a fault of a function cannot keep anybody from
// clearing it. Each function throws a Refusal.
#include <cstdint>
#include <string>
#include <vector>

#include "faults/fault.hpp"
#include "session.hpp"

namespace clusctl {

std::vector<clus::faults::Fault> read_faults(const Session& session, const std::string& cluster);

// Returns the number of the new fault.
std::uint32_t store_fault(const Session& session, const std::string& cluster, const clus::faults::Fault& fault);

// Returns the fault as --json prints it.
Json shown_fault(const clus::faults::Fault& fault);

}  // namespace clusctl

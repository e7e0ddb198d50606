#pragma once
// Decides which exported functions accept an injected fault: only those that contact a cluster.
#include <string>
#include <string_view>

#include "faults/fault.hpp"

namespace clus::engine {

// Returns the canonical spelling of an exported or simulated system function, given its name in any case. Returns an
// empty string for an unknown name.
std::string_view exported_name(std::string_view name);

// Returns an error message if the fault's function is unknown or accepts no injected faults, otherwise an empty string.
std::string objection_to_function(const faults::Fault& fault);

}  // namespace clus::engine

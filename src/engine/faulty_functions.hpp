#pragma once
// Decides which exported functions accept an injected fault: only those that contact a cluster.
#include <string>
#include <string_view>

#include "faults/fault.hpp"

namespace clus::engine {

// Returns the exact spelling of a function name, which is matched case-insensitively against the exports and
// faults::kSystemFunctions. Returns an empty string for an unknown name.
std::string_view exported_name(std::string_view name);

// Returns why no call could trigger a fault of the named function, in whole sentences. Returns an empty string if the
// function accepts faults.
std::string objection_to_function(const faults::Fault& fault);

}  // namespace clus::engine

#pragma once
// Which exported functions can have a fault: those that reach a cluster.
#include <string>
#include <string_view>

#include "faults/fault.hpp"

namespace clus::engine {

// Returns the name as the library exports it, for a name in any case. Empty: it exports no such function.
std::string_view exported_name(std::string_view name);

// Returns why no call would ever meet this fault of a function, in whole sentences; empty: calls will.
std::string objection_to_function(const faults::Fault& fault);

}  // namespace clus::engine

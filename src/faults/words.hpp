#pragma once
// Faults as people ask for them and read them. Pure.
#include <string>

#include "faults/fault.hpp"

namespace clus::faults {

// Returns why the fault makes no sense, in a whole sentence; empty: it does.
std::string objection_to(const Fault& fault);

// Returns what the fault does, as one clause: resource "App" fails with 31 at its start, on N1, 2 more times.
std::string describe(const Fault& fault);

}  // namespace clus::faults

#pragma once
// What systemd starts on behalf of a listed unit. It does so even where a condition skips that unit, as on a standby,
// and stops none of it when the role leaves. Functions throw a Failure if systemd does not answer.
#include <set>
#include <string>

#include "runner/processes/unit.hpp"

namespace clus::runner::processes {

using UnitNames = std::set<std::string>;

// Returns the mounts, swap areas and services that a start of the unit pulls in. It leaves out the `listed` units, which
// the cluster controls, and those that the machine starts at boot without any of these.
UnitNames unmanaged_needs(const Unit& unit, const UnitNames& listed);

// Returns the danger and its remedy, in whole sentences.
std::string describe_unmanaged(const std::string& unit, const std::string& needed);

}  // namespace clus::runner::processes

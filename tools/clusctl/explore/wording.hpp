#pragma once
// Guesses what English output means. Pure. A guess never excuses an exit status or a cluster: see comparison.hpp.
#include <set>

#include "explore/output_values.hpp"

namespace clusctl::explore {

// Returns whether values name a failure or one of its codes. "errors: 0" does not, and "success: false" does.
bool names_failure(const std::vector<OutputValue>& values, const std::set<std::uint32_t>& codes = {});

// Leaves out a code that only equals a new count, as when "groups: 6" becomes "groups: 5". A 0 may have been a code.
std::set<std::uint32_t> without_counts(std::set<std::uint32_t> codes, const std::vector<OutputValue>& gone,
                                       const std::vector<OutputValue>& come);

// Returns whether they say that all is well, and name no failure.
bool gives_all_clear(const std::vector<OutputValue>& values);

// Returns the names of values such as "CRITICAL" or "DOWN".
std::set<std::string> names_of_alarms(const std::vector<OutputValue>& values);

// Returns whether a value such as "OK" has one of those names, whatever else has come.
bool replaces_alarm(const std::set<std::string>& alarms, const std::vector<OutputValue>& come);

// Returns whether it is the first line of an error that PowerShell prints because the script has not handled it.
bool is_unhandled_error(const std::string& line);

}  // namespace clusctl::explore

#pragma once
// What the library says of a group or a resource beyond its state. Released libraries and Windows' own say nothing, and then
// the state has to do.
#include <cstdint>
#include <optional>
#include <string>

#include "clusapi/outcome.h"
#include "objects.hpp"

namespace clusctl {

// Prints the last failure on standard error if the group is Failed.
void warn_if_failed(HGROUP group);

// Warns if a group has settled on another node than the one that was asked for. Returns whether there was a warning.
bool warn_if_elsewhere(const Handle& group, const std::string& node);

struct Explanation {
  std::string time;  // such as 2026-03-01T12:00:00.250Z
  std::string text;
  bool operator==(const Explanation&) const = default;
};

std::string time_in_utc(std::int64_t unix_ms);  // in that form

bool library_explains();

// Returns nothing if there is nothing to tell about the topic, a CLUSAPI_EXPLAIN_*.
std::optional<Explanation> explanation_of(HANDLE object, DWORD topic);

}  // namespace clusctl

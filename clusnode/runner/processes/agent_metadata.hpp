#pragma once
// Reads the timeouts that an OCF resource agent advises in its metadata.
#include <string_view>

#include "base/clock.hpp"
#include "runner/grant.hpp"

namespace clus::runner::processes {

// The longest timeout that an agent's metadata advises for each action, or 0 if it advises none.
struct AdvisedTimeouts {
  Millis start_ms = 0, stop_ms = 0, monitor_ms = 0;
  bool operator==(const AdvisedTimeouts&) const = default;
};

// Extracts the advised timeouts from an agent's metadata. Parses only the <actions> element, so the XML may
// lack its beginning. Ignores values that it cannot parse.
AdvisedTimeouts timeouts_in_metadata(std::string_view output);

// Runs the agent's "meta-data" action for up to 20 seconds, and returns the advised timeouts; all 0 if the action
// fails.
AdvisedTimeouts ask_for_timeouts(const Grant& grant);

}  // namespace clus::runner::processes

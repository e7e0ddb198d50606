#pragma once
// The timeouts that an OCF resource agent advises in its metadata.
#include <string_view>

#include "base/clock.hpp"
#include "runner/grant.hpp"

namespace clus::runner::processes {

// The longest for each action; 0: it advises none.
struct AdvisedTimeouts {
  Millis start_ms = 0, stop_ms = 0, monitor_ms = 0;
  bool operator==(const AdvisedTimeouts&) const = default;
};

// Reads only the <action> tags, so the XML may lack its beginning. What it cannot read advises nothing.
AdvisedTimeouts timeouts_in_metadata(std::string_view xml);

// Runs the action "meta-data" of a ScriptGrant, for up to 20 seconds. An agent that fails advises nothing.
AdvisedTimeouts ask_for_timeouts(const Grant& grant);

}  // namespace clus::runner::processes

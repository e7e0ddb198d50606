#pragma once
// Generic Script: an OCF agent, whose actions share their processes from a start to the next stop.
#include <memory>

#include "base/clock.hpp"
#include "runner/driver.hpp"
#include "runner/grant.hpp"
#include "runner/processes/output.hpp"
#include "runner/processes/processes.hpp"
#include "runner/processes/timing.hpp"

namespace clus::runner::processes {

std::unique_ptr<Driver> drive_script(const Grant& grant, const Timing& timing, Logs& logs, Millis grace_ms);

AgentState probe_script(const Grant& grant, Logs& logs, Millis timeout_ms, const std::stop_token& token);

}  // namespace clus::runner::processes

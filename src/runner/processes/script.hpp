#pragma once
// Generic Script: an OCF agent, whose actions share their processes from a start to the next stop.
#include <memory>

#include "base/clock.hpp"
#include "runner/driver.hpp"
#include "runner/grant.hpp"
#include "runner/processes/output.hpp"
#include "runner/processes/timing.hpp"

namespace clus::runner::processes {

std::unique_ptr<Driver> drive_script(const Grant& grant, const Timing& timing, Logs& logs, Millis grace_ms);

}  // namespace clus::runner::processes

#pragma once
// Generic Script: an OCF agent, whose actions share their processes from a start to the next stop.
#include <memory>

#include "base/clock.hpp"
#include "runner/driver.hpp"
#include "runner/grant.hpp"
#include "runner/processes/output.hpp"

namespace clus::runner::processes {

std::unique_ptr<Driver> drive_script(const Grant& grant, Logs& logs, Millis grace_ms);

}  // namespace clus::runner::processes

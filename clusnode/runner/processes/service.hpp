#pragma once
// The driver of Generic Service resources, which are systemd units.
#include <memory>

#include "runner/driver.hpp"
#include "runner/grant.hpp"
#include "runner/processes/unit_guard.hpp"
#include "runner/processes/unit_watch.hpp"

namespace clus::runner::processes {

std::unique_ptr<Driver> drive_service(const Grant& grant, Voice voice, UnitWatch& watch, UnitGuard& guard);

}  // namespace clus::runner::processes

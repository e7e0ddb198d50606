#pragma once
// The driver of Generic Application resources: one process, with all its descendants.
#include <memory>

#include "runner/driver.hpp"
#include "runner/grant.hpp"
#include "runner/processes/output.hpp"

namespace clus::runner::processes {

std::unique_ptr<Driver> drive_application(const Grant& grant, Voice voice, Logs& logs);

}  // namespace clus::runner::processes

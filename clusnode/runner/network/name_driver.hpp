#pragma once
// The driver of Network Name. A name is online whatever DNS answers, and its records stay when it stops.
#include <memory>

#include "runner/driver.hpp"
#include "runner/grant.hpp"

namespace clus::runner::network {

std::unique_ptr<Driver> drive_name(const NameGrant& grant, Voice voice);

}  // namespace clus::runner::network

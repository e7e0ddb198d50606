#pragma once
// The driver of Network Name resources. A name comes online even if its DNS registration fails, and its DNS records
// remain when it stops.
#include <memory>

#include "runner/driver.hpp"
#include "runner/grant.hpp"

namespace clus::runner::network {

std::unique_ptr<Driver> drive_name(const NameGrant& grant, Voice voice);

}  // namespace clus::runner::network

#pragma once
// Registers a Network Name in DNS by dynamic update (RFC 2136), using the program nsupdate.
#include <stop_token>

#include "runner/driver.hpp"
#include "runner/grant.hpp"

namespace clus::runner::network {

// Replaces the name's A and AAAA records with `name.addresses`, unless the name has another owner. The returned status
// becomes the property StatusDNS. `name.dns` must be set.
Outcome register_name(const NameGrant& name, const std::stop_token& token);

}  // namespace clus::runner::network

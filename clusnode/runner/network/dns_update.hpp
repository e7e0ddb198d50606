#pragma once
// The registration of a name in DNS (RFC 2136), by the program nsupdate.
#include <stop_token>

#include "runner/driver.hpp"
#include "runner/grant.hpp"

namespace clus::runner::network {

// Makes the addresses those of the name, unless the name is somebody else's. The status is the value of StatusDNS.
// The grant must name a server.
Outcome register_name(const NameGrant& name, const std::stop_token& token);

}  // namespace clus::runner::network

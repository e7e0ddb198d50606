#pragma once
// The daemon judges a host that answers no probe by the kernel's ARP entry. A probe that the local firewall stops never
// makes the kernel ask, and only root can do that otherwise.
// The shift calls it regularly, in a thread of its own.
#include "node/runner/site_line.hpp"

namespace clus::node {

// Has the kernel ask for the hosts that the daemon reports as not answering. Throws.
void solicit_silent_hosts(SiteLine& site);

}  // namespace clus::node

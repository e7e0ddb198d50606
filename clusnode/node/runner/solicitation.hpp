#pragma once
// Keeps the kernel's neighbor entries fresh for hosts that do not answer the daemon's network probes, because the
// daemon then judges their reachability by those entries. A probe that the local firewall drops triggers no ARP or
// neighbor solicitation, and only root can request one, so the runner does that periodically.
#include "node/runner/site_line.hpp"

namespace clus::node {

// Makes the kernel send ARP or neighbor solicitations to the hosts that do not answer the daemon's probes. Throws if
// the kernel's tables cannot be read.
void solicit_silent_hosts(SiteLine& site);

}  // namespace clus::node

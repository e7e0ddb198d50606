#pragma once
// Triggers ARP and neighbor solicitations for the daemon, which judges a host that answers no network probe by the
// kernel's neighbor entry. A probe that the local firewall drops triggers no solicitation, and only root can request
// one. The runner does so periodically, in a background thread.
#include "node/runner/site_line.hpp"

namespace clus::node {

// Makes the kernel send ARP or neighbor solicitations to the hosts that do not answer the daemon's probes. Throws on
// failure.
void solicit_silent_hosts(SiteLine& site);

}  // namespace clus::node

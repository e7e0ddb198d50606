#pragma once
// Probes for and announces IP addresses on an Ethernet, by ARP (RFC 5227) and neighbour discovery (RFC 4861). Failures
// are thrown as std::system_error.
#include <optional>
#include <stop_token>
#include <string>

#include "runner/network/file_calls.hpp"
#include "runner/network/netlink.hpp"

namespace clus::runner::network {

std::string mac_text(const Mac& mac);

// Probes the link for 200 ms, and returns the MAC address of the first other host that claims the IP address.
std::optional<Mac> probe(const Link& link, const Ip& address, const std::stop_token& token, std::set<Mac> ignored = {});

// A packet socket for announcing IP addresses. Destroying an Announcer blocks for tens of milliseconds in the kernel.
class Announcer {
 public:
  Announcer();

  // Sends a gratuitous ARP or neighbour advertisement for the address. Does not block, and the packet may be lost.
  void announce(const Link& link, const Ip& address) const;

 private:
  Descriptor socket_;
};

}  // namespace clus::runner::network

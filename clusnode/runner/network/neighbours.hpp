#pragma once
// What a machine asks and tells the others on an Ethernet: ARP (RFC 5227) and neighbour discovery (RFC 4861).
// Failures are thrown as std::system_error.
#include <optional>
#include <stop_token>
#include <string>

#include "runner/network/file_calls.hpp"
#include "runner/network/netlink.hpp"

namespace clus::runner::network {

std::string mac_text(const Mac& mac);

// Asks for 200 ms who has the address, and returns the first who answers.
std::optional<Mac> probe(const Link& link, const Ip& address, const std::stop_token& token, std::set<Mac> ignored = {});

// Its destructor takes the kernel tens of milliseconds.
class Announcer {
 public:
  Announcer();

  // Tells all on the link that the address is here. It does not wait, and the packet may be lost.
  void announce(const Link& link, const Ip& address) const;

 private:
  Descriptor socket_;
};

}  // namespace clus::runner::network

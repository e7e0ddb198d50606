#pragma once
// Sends and answers the network probes of one local address. Never blocks, and needs no privileges.
//
// A probe is a UDP datagram to another daemon's port. A target that has not answered also gets a TCP connection attempt
// to that port, which its kernel accepts or refuses even while its daemon is stopped or slow.
#include <cstdint>
#include <map>

#include "base/descriptor.hpp"
#include "base/ip_address.hpp"

namespace clus::node {

struct ProbeTarget {
  std::uint16_t port = 0;
  bool takes_udp = true, takes_tcp = true;
};
using ProbeTargets = std::map<IpAddress, ProbeTarget>;

// How a target responded to a probe. Refused can come from the target or from the local firewall, which a socket cannot
// distinguish. Blocked means that the local firewall dropped the datagram.
enum class ProbeAnswer { None, Udp, Tcp, Refused, Blocked };

class ProbeSocket {
 public:
  // Binds to `own` and `port`. If `port` is 0 or in use, the socket sends probes but cannot receive those of other
  // machines.
  ProbeSocket(const IpAddress& own, std::uint16_t port);

  // Returns the UDP socket, or a negative value if the address is not usable yet, as during duplicate address
  // detection.
  int descriptor() const { return *socket_; }

  void begin_round(const ProbeTargets& targets);

  // Processes pending datagrams. Replies only to this socket's own targets, and never with more bytes than the request
  // had.
  void receive();

  // Returns how the target has answered since the previous call.
  ProbeAnswer take_answer(const IpAddress& target);

 private:
  struct Exchange {
    std::uint64_t token = 0, last_token = 0;  // nonces of the last two probes, which a reply must echo
    bool has_echo = false;
    bool was_silent = false;
    bool is_blocked = false;
    Descriptor connection{};
    unsigned connection_rounds = 0;
  };

  IpAddress own_;
  Descriptor socket_;
  std::map<IpAddress, Exchange> exchanges_;
};

}  // namespace clus::node

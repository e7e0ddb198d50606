#pragma once
// Sends and answers the probes of one address of this machine. Nothing here waits, or takes a privilege.
//
// A probe is a UDP datagram to the port of another daemon. A target that has not answered is also asked for a TCP
// connection to that port. Its kernel accepts or refuses that, even while its daemon is stopped or slow.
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

// Refused: by the target, or by the firewall of this machine; a socket cannot tell. Blocked: by that firewall.
enum class ProbeAnswer { None, Udp, Tcp, Refused, Blocked };

class ProbeSocket {
 public:
  // With port 0, or one that is in use, it only asks.
  ProbeSocket(const IpAddress& own, std::uint16_t port);

  // Negative: the address cannot be used yet, as during duplicate address detection.
  int descriptor() const { return *socket_; }

  void begin_round(const ProbeTargets& targets);

  // Takes the datagrams that have come. It answers only its targets, and with no more bytes than they have sent.
  void receive();

  // Returns how the target has answered since the last call.
  ProbeAnswer take_answer(const IpAddress& target);

 private:
  struct Exchange {
    std::uint64_t token = 0, last_token = 0;  // random, so that only who sees a probe can answer it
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

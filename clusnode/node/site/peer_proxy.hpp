#pragma once
// An HTTP proxy on loopback through which etcd connects to its peers, so that it gets their fallback addresses. TLS
// passes through it. etcd's own lists of peer URLs do worse: it takes five seconds to leave a dead one, and prefers none.
#include <atomic>
#include <cstdint>
#include <list>
#include <string>
#include <thread>

#include "base/descriptor.hpp"

namespace clus::node {

// Serves the user of this process alone.
class PeerProxy {
 public:
  PeerProxy();  // throws
  ~PeerProxy();
  PeerProxy(const PeerProxy&) = delete;
  PeerProxy& operator=(const PeerProxy&) = delete;

  std::uint16_t port() const { return port_; }

 private:
  struct Tunnel {
    std::atomic<bool> has_ended{false};
    std::jthread thread;
  };

  void accept_clients();
  void serve(int client) const;

  Descriptor listener_, stop_;  // the second is readable when all is to end
  std::uint16_t port_ = 0;
  std::list<Tunnel> tunnels_;  // the thread's
  std::jthread thread_;
};

}  // namespace clus::node

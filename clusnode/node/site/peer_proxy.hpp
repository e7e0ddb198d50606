#pragma once
// An HTTP CONNECT proxy on loopback through which etcd reaches its peers, so that it can use their fallback addresses.
// TLS passes through unchanged. Giving etcd several peer URLs works worse: it takes five seconds to abandon a dead URL,
// and prefers none.
#include <atomic>
#include <cstdint>
#include <list>
#include <string>
#include <thread>

#include "base/descriptor.hpp"

namespace clus::node {

// The proxy for etcd's peer connections. It accepts only clients of this process's user.
class PeerProxy {
 public:
  PeerProxy();  // starts listening on a free loopback port; throws on failure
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

  Descriptor listener_, stop_;  // stop_ is an eventfd that tells all threads to exit
  std::uint16_t port_ = 0;
  std::list<Tunnel> tunnels_;  // used only by thread_
  std::jthread thread_;
};

}  // namespace clus::node

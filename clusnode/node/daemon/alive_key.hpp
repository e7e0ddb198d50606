#pragma once
// Holds this machine's heartbeat key in etcd, and recreates it whenever it disappears, since etcd can revoke the leases
// of healthy machines. The key outlives the daemon until its lease expires, so a quick restart goes unnoticed.
#include "node/daemon/rounds.hpp"
#include "node/site/roster.hpp"
#include "store/etcd/lease.hpp"

namespace clus::node {

inline constexpr std::chrono::seconds kLeaseTime{3};  // etcd lease TTL of the heartbeat keys and the election key

// Returns an ID that is unique to this boot of the machine. It includes the start time of process 1, because containers
// share the kernel's boot ID.
std::string boot_of(const std::string& proc_folder);

class AliveKey {
 public:
  AliveKey(Machine self, std::shared_ptr<store::etcd::Members> members, store::Store& origin);

 private:
  void round();
  void take(store::Revision replaces);

  const Machine self_;
  const std::string key_, value_;
  const std::shared_ptr<store::etcd::Members> members_;
  store::Store& origin_;
  std::unique_ptr<store::etcd::Lease> lease_;
  Rounds rounds_{std::chrono::milliseconds(500), [this] { round(); }};
};

}  // namespace clus::node

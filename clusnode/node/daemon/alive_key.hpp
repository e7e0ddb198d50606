#pragma once
// Holds the alive key of this machine, and takes it again whenever it has gone: etcd also ends leases of machines that are well.
// The key outlives the daemon by the rest of its lease, so a restart goes unnoticed.
#include "node/daemon/rounds.hpp"
#include "node/site/roster.hpp"
#include "store/etcd/lease.hpp"

namespace clus::node {

inline constexpr std::chrono::seconds kLeaseTime{3};  // of the alive keys and the keeper's key

// Returns what tells this start of the machine from every other. Containers share the kernel's boot id, so the start time of
// process 1 is a part of it.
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

#pragma once
// An etcd key that exists as long as its holder is alive.
#include <atomic>
#include <chrono>
#include <memory>
#include <thread>

#include "store/etcd/members.hpp"
#include "store/etcd/messages.hpp"

namespace clus::store::etcd {

// Holds a key on its own etcd lease, which a thread renews while this object exists.
//
// - The key is deleted if no renewal arrives for the lease's TTL. A new etcd leader restarts the TTL.
// - A Lease never puts its lost key again, because other machines may have acted on its absence.
class Lease {
 public:
  // Creates a lease with the TTL `time`, and puts the claim's key on it. Fails with ObjectAlreadyExists if the claim's
  // conditions do not hold. etcd raises a TTL that is below about two election timeouts.
  static Result<std::unique_ptr<Lease>> take(std::shared_ptr<Members> members, const Claim& claim,
                                             std::chrono::seconds time);

  // Creates a lease without a key; claim() later puts the key on it, and fails with NotFound if the lease has expired.
  // After any error of claim() but NotFound or ObjectAlreadyExists, the key may be on the lease.
  static Result<std::unique_ptr<Lease>> grant(std::shared_ptr<Members> members, std::chrono::seconds time);
  Status claim(const Claim& claim);

  // Returns whether the lease is known to have at least a third of its TTL left.
  bool is_fresh() const noexcept { return !lost_ && net::Clock::now() < renewed_.load() + 2 * interval_; }

  // Revokes the lease, which deletes the key. Without a majority, the key stays until the lease expires.
  ~Lease();
  Lease(const Lease&) = delete;
  Lease& operator=(const Lease&) = delete;

  // Makes the destructor leave the key until its lease expires, instead of revoking the lease.
  void let_run_out() noexcept { runs_out_ = true; }

 private:
  Lease(std::shared_ptr<Members> members, LeaseId id, std::chrono::seconds time, net::Deadline asked);
  void keep(const std::stop_token& stop);
  bool renew();  // returns false only if etcd reports the lease as expired

  const std::shared_ptr<Members> members_;
  const LeaseId id_;
  const std::chrono::milliseconds interval_;
  std::atomic<net::Deadline> renewed_;  // when the last successful renewal was sent
  std::atomic<bool> lost_{false};       // whether etcd has reported the lease as expired
  bool runs_out_ = true;  // whether the destructor skips revoking the lease; cleared by a successful claim()
  std::jthread keeper_;
};

}  // namespace clus::store::etcd

#pragma once
// A key that stands as long as its holder lives.
#include <atomic>
#include <chrono>
#include <memory>
#include <thread>

#include "store/etcd/members.hpp"
#include "store/etcd/messages.hpp"

namespace clus::store::etcd {

// Holds a key on a lease of its own, which a thread renews while this object exists.
//
//   - The key goes when its holder has not been heard for the time of the lease. A new leader grants the whole time again.
//   - A lost key is never taken again, because others may have acted upon its absence.
class Lease {
 public:
  // ObjectAlreadyExists: the claim does not hold. etcd lengthens a `time` below two of its election timeouts.
  static Result<std::unique_ptr<Lease>> take(std::shared_ptr<Members> members, const Claim& claim,
                                             std::chrono::seconds time);

  // The same in two steps, so that the first can be made ahead. NotFound: the lease has ended. After another error than
  // that or ObjectAlreadyExists the key may be on the lease.
  static Result<std::unique_ptr<Lease>> grant(std::shared_ptr<Members> members, std::chrono::seconds time);
  Status claim(const Claim& claim);

  // Returns whether it is known to have a third of its time left.
  bool is_fresh() const noexcept { return !lost_ && net::Clock::now() < renewed_.load() + 2 * interval_; }

  // Removes the key. Without a majority it stays until the lease ends.
  ~Lease();
  Lease(const Lease&) = delete;
  Lease& operator=(const Lease&) = delete;

  // Returns whether etcd has said that the lease has ended. The holder hears of that later than others may.
  bool lost() const noexcept { return lost_; }

  // The key is to stay when this object ends, for the rest of its time.
  void let_run_out() noexcept { runs_out_ = true; }

 private:
  Lease(std::shared_ptr<Members> members, LeaseId id, std::chrono::seconds time, net::Deadline asked);
  void keep(const std::stop_token& stop);
  bool renew();  // false: it has ended

  const std::shared_ptr<Members> members_;
  const LeaseId id_;
  const std::chrono::milliseconds interval_;
  std::atomic<net::Deadline> renewed_;  // when the last renewal that has succeeded was asked for
  std::atomic<bool> lost_{false};
  bool runs_out_ = true;  // as it does until it has a key
  std::jthread keeper_;
};

}  // namespace clus::store::etcd

#include "store/etcd/lease.hpp"

#include <condition_variable>
#include <mutex>

#include "store/contain.hpp"

namespace clus::store::etcd {

// All requests may be repeated: a lease that is granted twice ends by itself, and a key that is on the lease is ours.
Result<std::unique_ptr<Lease>> Lease::take(std::shared_ptr<Members> members, const Claim& claim,
                                           std::chrono::seconds time) {
  return contain(Error::NoSystemResources, [&]() -> Result<std::unique_ptr<Lease>> {
    const auto granted = members->ask("/v3/lease/grant", grant_request(time), true);
    if (!granted) return granted.error();
    const auto lease = lease_answer(*granted);
    if (!lease) return Error::ReadFault;
    const auto claimed = members->ask("/v3/kv/txn", claim_request(claim, lease->id), true);
    if (!claimed) return claimed.error() == Error::NotFound ? Error::Unavailable : claimed.error();
    const auto ours = claim_answer(*claimed, lease->id);
    if (!ours) return Error::ReadFault;
    if (!*ours) return Error::ObjectAlreadyExists;
    return std::unique_ptr<Lease>(new Lease(std::move(members), lease->id, time));
  });
}

Lease::Lease(std::shared_ptr<Members> members, LeaseId id, std::chrono::seconds time)
    : members_(std::move(members)),
      id_(id),
      interval_(std::chrono::milliseconds(time) / 3),
      keeper_([this](const std::stop_token& stop) { keep(stop); }) {}

Lease::~Lease() {
  keeper_.request_stop();
  keeper_.join();
  if (!lost_ && !runs_out_) {
    (void)contain(Error::NoSystemResources,
                  [&] { return members_->ask("/v3/lease/revoke", lease_request(id_), true); });
  }
}

void Lease::keep(const std::stop_token& stop) {
  std::mutex mutex;
  std::condition_variable_any stopped;
  std::unique_lock lock(mutex);
  // Counts from the start of a renewal, so one that has failed slowly is repeated at once.
  auto next = net::Clock::now() + interval_;
  while (!lost_ && !stopped.wait_until(lock, stop, next, [&] { return stop.stop_requested(); })) {
    next = net::Clock::now() + interval_;
    lost_ = !renew();
  }
}

bool Lease::renew() {
  const auto lease = contain(Error::NoSystemResources, [&]() -> Result<LeaseState> {
    const auto last = net::Clock::now() + interval_;
    const auto body = members_->ask("/v3/lease/keepalive", lease_request(id_), true, last);
    if (!body) return body.error();
    return lease_answer(*body);
  });
  return !lease || lease->seconds > 0;
}

}  // namespace clus::store::etcd

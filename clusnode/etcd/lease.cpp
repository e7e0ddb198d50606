#include "store/etcd/lease.hpp"

#include <condition_variable>
#include <mutex>

#include "store/contain.hpp"

namespace clus::store::etcd {

Result<std::unique_ptr<Lease>> Lease::take(std::shared_ptr<Members> members, const Claim& claim,
                                           std::chrono::seconds time) {
  auto lease = grant(std::move(members), time);
  if (!lease) return lease;
  const Error error = (*lease)->claim(claim).error();
  if (error == Error::None) return lease;
  return error == Error::NotFound ? Error::Unavailable : error;
}

Result<std::unique_ptr<Lease>> Lease::grant(std::shared_ptr<Members> members, std::chrono::seconds time) {
  return contain(Error::NoSystemResources, [&]() -> Result<std::unique_ptr<Lease>> {
    const auto asked = net::Clock::now();
    // Retrying is safe, because a duplicate lease expires by itself.
    const auto granted = members->ask("/v3/lease/grant", grant_request(time), true);
    if (!granted) return granted.error();
    const auto lease = lease_answer(*granted);
    if (!lease) return Error::ReadFault;
    return std::unique_ptr<Lease>(new Lease(std::move(members), lease->id, time, asked));
  });
}

Status Lease::claim(const Claim& claim) {
  return contain(Error::NoSystemResources, [&]() -> Status {
    // The request may be retried, because a key that is already on this lease counts as success.
    const auto claimed = members_->ask("/v3/kv/txn", claim_request(claim, id_), true);
    if (!claimed) return claimed.error();
    const auto ours = claim_answer(*claimed, id_);
    if (!ours) return Error::ReadFault;
    if (!*ours) return Error::ObjectAlreadyExists;
    runs_out_ = false;
    return {};
  });
}

Lease::Lease(std::shared_ptr<Members> members, LeaseId id, std::chrono::seconds time, net::Deadline asked)
    : members_(std::move(members)),
      id_(id),
      interval_(std::chrono::milliseconds(time) / 3),
      renewed_(asked),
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
  // The interval counts from the start of each renewal, so a renewal that times out is retried immediately.
  auto next = net::Clock::now() + interval_;
  while (!lost_ && !stopped.wait_until(lock, stop, next, [&] { return stop.stop_requested(); })) {
    next = net::Clock::now() + interval_;
    lost_ = !renew();
  }
}

bool Lease::renew() {
  const auto asked = net::Clock::now();
  const auto lease = contain(Error::NoSystemResources, [&]() -> Result<LeaseState> {
    const auto body = members_->ask("/v3/lease/keepalive", lease_request(id_), true, asked + interval_);
    if (!body) return body.error();
    return lease_answer(*body);
  });
  if (lease && lease->seconds > 0) renewed_ = asked;
  return !lease || lease->seconds > 0;
}

}  // namespace clus::store::etcd

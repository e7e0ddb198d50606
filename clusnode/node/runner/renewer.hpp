#pragma once
// Acquires the runner's lease, and renews it in background threads. If the lease expires, a kernel timer kills the
// process.
#include <atomic>
#include <functional>
#include <mutex>
#include <thread>

#include "node/daemon/rounds.hpp"
#include "node/runner/kill_timer.hpp"
#include "node/runner/site_line.hpp"
#include "runner/core/tenure.hpp"

namespace clus::node {

class Renewer {
 public:
  // Acquires the lease, or throws. `last` is the revision of the machine's previous, closed lease, or 0. `on_renewal`
  // receives the time, by boot_ms(), until which cluster IP addresses may stay up.
  Renewer(SiteLine& site, store::Revision last, std::function<void(Millis until_ms)> on_renewal);

  const model::Shift& shift() const { return shift_; }
  void set_hold(Millis hold_ms) { hold_ms_ = hold_ms; }

  // Signals that the runner's main thread is alive. Renewals stop if no signal comes for two minutes.
  void vouch() { vouched_ms_ = lease_ms(); }

  // Returns how many lease renewals have completed at least a second late.
  std::uint32_t late_renewals() const { return late_renewals_; }

  // Stops renewing and releases the lease. Call it only after all resources have stopped.
  Status close();

 private:
  using Send = std::function<Result<store::TxnResult>(const store::Txn&)>;

  void keep_renewing(const std::stop_token& stop);
  void watch_renewals(const std::stop_token& stop);
  bool renew(const Send& send);
  void set_deadline();  // moves the kill timer and the IP addresses' expiry to the lease's end; requires mutex_
  bool is_vouched_for() const;

  SiteLine& site_;
  const std::function<void(Millis)> on_renewal_;
  std::mutex mutex_;  // guards tenure_ and timer_
  runner::Tenure tenure_;
  const model::Shift shift_ = tenure_.shift();
  KillTimer timer_;
  std::atomic<Millis> hold_ms_{model::kDefaultHold_ms}, vouched_ms_{lease_ms()};
  std::atomic<Millis> next_ms_{lease_ms()};  // when the next renewal is due, counted from the last answered one
  std::atomic<std::uint32_t> late_renewals_{0};
  Rounds members_{std::chrono::seconds(2), [this] { site_.keep_members(); }};
  std::jthread renewing_, watching_;
};

}  // namespace clus::node

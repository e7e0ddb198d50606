#pragma once
// Opens a shift and renews it, in threads of its own. When the shift runs out, the kernel kills the process.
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
  // `last`: as for Tenure::opening(). `on_renewal` is told until when an address may answer, by boot_ms(). Throws.
  Renewer(SiteLine& site, store::Revision last, std::function<void(Millis until_ms)> on_renewal);

  const model::Shift& shift() const { return shift_; }
  void set_hold(Millis hold_ms) { hold_ms_ = hold_ms; }

  // Says that the runner still works. One that hangs is not renewed for ever.
  void vouch() { vouched_ms_ = lease_ms(); }

  // Counts the times that the lease has gone a second longer without a renewal than it should.
  std::uint32_t late_renewals() const { return late_renewals_; }

  // For a runner that has stopped everything.
  Status close();

 private:
  using Send = std::function<Result<store::TxnResult>(const store::Txn&)>;

  void keep_renewing(const std::stop_token& stop);
  void watch_renewals(const std::stop_token& stop);
  bool renew(const Send& send);
  void set_deadline();  // under the mutex
  bool is_vouched_for() const;

  SiteLine& site_;
  const std::function<void(Millis)> on_renewal_;
  std::mutex mutex_;  // of the tenure and the timer
  runner::Tenure tenure_;
  const model::Shift shift_ = tenure_.shift();
  KillTimer timer_;
  std::atomic<Millis> hold_ms_{model::kDefaultHold_ms}, vouched_ms_{lease_ms()};
  std::atomic<Millis> next_ms_{lease_ms()};  // when a renewal is due, after the last one that was answered
  std::atomic<std::uint32_t> late_renewals_{0};
  Rounds members_{std::chrono::seconds(2), [this] { site_.keep_members(); }};
  std::jthread renewing_, watching_;
};

}  // namespace clus::node

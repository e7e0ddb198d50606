#pragma once
// Opens a shift and renews it, in a thread of its own. When the shift runs out, the kernel kills the process.
#include <atomic>
#include <functional>
#include <thread>

#include "node/daemon/rounds.hpp"
#include "node/runner/kill_timer.hpp"
#include "node/runner/site_line.hpp"
#include "runner/core/tenure.hpp"

namespace clus::node {

class Renewer {
 public:
  // `last`: as for Tenure::opening(). `on_renewal` is told until when the shift may act. Throws.
  Renewer(SiteLine& site, store::Revision last, std::function<void(Millis until_ms)> on_renewal);

  const model::Shift& shift() const { return shift_; }
  void set_hold(Millis hold_ms) { hold_ms_ = hold_ms; }

  // Says that the runner still works. One that hangs is not renewed for ever.
  void vouch() { vouched_ms_ = boot_ms(); }

  // For a runner that has stopped everything.
  Status close();

 private:
  void keep_renewing(const std::stop_token& stop);
  void take(const runner::Tenure::Renewal& renewal, const store::TxnResult& result);

  SiteLine& site_;
  const std::function<void(Millis)> on_renewal_;
  runner::Tenure tenure_;  // the thread's
  const model::Shift shift_ = tenure_.shift();
  KillTimer timer_;
  std::atomic<Millis> hold_ms_{model::kDefaultHold_ms}, vouched_ms_{boot_ms()};
  Rounds members_{std::chrono::seconds(2), [this] { site_.keep_members(); }};
  std::jthread thread_;
};

}  // namespace clus::node

#include "node/runner/renewer.hpp"

#include <sys/resource.h>
#include <unistd.h>

#include <condition_variable>
#include <mutex>

#include "base/log.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

constexpr Millis kLongestHang_ms = 120'000;  // well beyond the longest call of the store
constexpr Millis kAfterFailedRenewal_ms = 50;
constexpr int kNiceOfRenewals = -10;

std::string new_shift_id(SiteLine& site) { return make_guid(site.context().clock, site.context().random); }

}  // namespace

Renewer::Renewer(SiteLine& site, store::Revision last, std::function<void(Millis)> on_renewal)
    : site_(site), on_renewal_(std::move(on_renewal)), tenure_(site.self().name, new_shift_id(site)) {
  const auto opening = tenure_.opening(last, boot_ms(), hold_ms_);
  const store::TxnResult result = must(site_.origin().txn(opening.txn));
  if (!result.succeeded) throw Refusal("Another runner has begun a shift for this machine. Is there a copy of it?");
  take(opening, result);
  thread_ = std::jthread([this](const std::stop_token& stop) { keep_renewing(stop); });
}

void Renewer::take(const runner::Tenure::Renewal& renewal, const store::TxnResult& result) {
  tenure_.hear(renewal, result, boot_ms());
  timer_.set(tenure_.until_ms());
  on_renewal_(tenure_.until_ms());
}

// Nothing here writes the log, which may wait for a disk.
void Renewer::keep_renewing(const std::stop_token& stop) {
  ::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), kNiceOfRenewals);
  std::mutex mutex;
  std::condition_variable_any stopped;
  std::unique_lock lock(mutex);
  while (!stop.stop_requested() && boot_ms() - vouched_ms_ < kLongestHang_ms) {
    const Millis sent_ms = boot_ms(), hold_ms = hold_ms_;
    const auto renewal = tenure_.renewal(sent_ms, hold_ms);
    const auto result = site_.repeat(renewal.txn);
    if (result) take(renewal, *result);
    const Millis pause_ms = result ? sent_ms + hold_ms / runner::kRenewalsPerHold - boot_ms() : kAfterFailedRenewal_ms;
    stopped.wait_for(lock, stop, std::chrono::milliseconds(pause_ms), [] { return false; });
  }
}

Status Renewer::close() {
  thread_ = {};
  return site_.repeat(tenure_.closing()).error();
}

}  // namespace clus::node

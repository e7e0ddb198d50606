#include "node/runner/renewer.hpp"

#include <condition_variable>
#include <future>
#include <list>
#include <map>

#include "node/refusal.hpp"
#include "runner/processes/priority.hpp"

namespace clus::node {
namespace {

// Renewals stop if the main thread hangs for this long, which is far longer than any store call takes.
constexpr Millis kLongestHang_ms = 120'000;
constexpr Millis kAfterFailedRenewal_ms = 50;
constexpr Millis kLateRenewal_ms = 300, kWhileLate_ms = 100, kCountedDelay_ms = 1'000;

// How long floating IP addresses may outlive the lease. Other machines wait 250 ms longer than the lease, for processes
// to be killed; addresses expire by themselves, and so can use most of that margin.
constexpr Millis kGraceOfAddresses_ms = 180;

std::string new_shift_id(SiteLine& site) { return make_guid(site.context().clock, site.context().random); }

// Sleeps for `pause_ms`, but at most one second, because clock slewing could stretch a longer sleep. The caller must
// recheck the time.
void pause_for(Millis pause_ms, const std::stop_token& stop) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  const std::chrono::milliseconds pause(std::min<Millis>(pause_ms, 1'000));
  std::condition_variable_any().wait_for(lock, stop, pause, [] { return false; });
}

// The lease renewals in flight to one etcd member.
class OpenRenewals {
 public:
  // Returns whether to send this etcd member another renewal: after `interval_ms`, or at once if the last request has
  // ended, as when it was rejected during an election.
  bool wants_another(Millis interval_ms) {
    const auto has_ended = [](const std::future<bool>& each) {
      return each.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
    };
    if (!attempts_.empty() && has_ended(attempts_.back())) sent_ms_.reset();
    attempts_.remove_if(has_ended);
    return !sent_ms_ || lease_ms() - *sent_ms_ >= interval_ms;
  }

  void add(std::function<bool()> attempt) try {
    attempts_.push_back(std::async(std::launch::async, std::move(attempt)));
    sent_ms_ = lease_ms();
  } catch (const std::system_error&) {  // no thread is available now; the caller retries
  }

 private:
  std::list<std::future<bool>> attempts_;
  std::optional<Millis> sent_ms_;  // when the last renewal was sent; unset once that request has ended
};

}  // namespace

Renewer::Renewer(SiteLine& site, store::Revision last, std::function<void(Millis)> on_renewal)
    : site_(site), on_renewal_(std::move(on_renewal)), tenure_(site.self().name, new_shift_id(site)) {
  const auto opening = tenure_.opening(last, lease_ms(), hold_ms_);
  const store::TxnResult result = must(site_.origin().txn(opening.txn));
  if (!result.succeeded) throw Refusal("Another runner has acquired this machine's lease. Was the machine cloned?");
  tenure_.hear(opening, result, lease_ms());
  set_deadline();
  renewing_ = std::jthread([this](const std::stop_token& stop) { keep_renewing(stop); });
  watching_ = std::jthread([this](const std::stop_token& stop) { watch_renewals(stop); });
}

void Renewer::set_deadline() {
  const Millis until_ms = boot_ms_before(tenure_.until_ms());
  timer_.set(until_ms);
  on_renewal_(until_ms + kGraceOfAddresses_ms);
}

bool Renewer::is_vouched_for() const { return lease_ms() - vouched_ms_ < kLongestHang_ms; }

// Sends one lease renewal and updates the kill timer. Returns whether etcd answered. Must not log, because logging can
// block on a disk.
bool Renewer::renew(const Send& send) {
  std::unique_lock lock(mutex_);
  const Millis sent_ms = lease_ms(), hold_ms = hold_ms_;
  const auto renewal = tenure_.renewal(sent_ms, hold_ms);
  lock.unlock();
  const auto result = send(renewal.txn);
  if (!result) return false;
  lock.lock();
  tenure_.hear(renewal, *result, lease_ms());
  set_deadline();
  if (sent_ms >= next_ms_ && lease_ms() - next_ms_ >= kCountedDelay_ms) ++late_renewals_;
  next_ms_ = std::max<Millis>(next_ms_, sent_ms + hold_ms / runner::kRenewalsPerHold);
  return true;
}

void Renewer::keep_renewing(const std::stop_token& stop) {
  runner::raise_thread_priority(runner::Priority::Leases);
  while (!stop.stop_requested() && is_vouched_for()) {
    if (const Millis rest_ms = next_ms_ - lease_ms(); rest_ms > 0)
      pause_for(rest_ms, stop);
    else if (!renew([this](const store::Txn& txn) { return site_.repeat(txn); }))
      pause_for(kAfterFailedRenewal_ms, stop);
  }
}

// While a lease renewal is overdue, sends extra renewals to every etcd voter, because a member with a stalled disk
// accepts a request and never answers. No renewal waits for another, so delays do not add up.
void Renewer::watch_renewals(const std::stop_token& stop) {
  runner::raise_thread_priority(runner::Priority::Leases);
  std::map<std::string, OpenRenewals> open;
  while (!stop.stop_requested() && is_vouched_for()) {
    if (const Millis rest_ms = next_ms_ + kLateRenewal_ms - lease_ms(); rest_ms > 0) {
      pause_for(rest_ms, stop);
      continue;
    }
    const Millis hold_ms = hold_ms_, asked_ms = lease_ms();
    const auto is_awaited = [this, stop, hold_ms, asked_ms] {
      const bool is_overtaken = next_ms_ > asked_ms + 2 * hold_ms / runner::kRenewalsPerHold;
      return !stop.stop_requested() && !is_overtaken && lease_ms() < asked_ms + hold_ms;
    };
    for (const net::Address& member : site_.members()) {
      OpenRenewals& renewals = open[net::text_of(member)];
      if (!renewals.wants_another(hold_ms / runner::kRenewalsPerHold - kWhileLate_ms)) continue;
      const Send send = [=](const store::Txn& txn) { return SiteLine::send_to(member, txn, is_awaited); };
      renewals.add([this, send] { return renew(send); });
    }
    pause_for(kWhileLate_ms, stop);
    const std::lock_guard lock(mutex_);
    set_deadline();
  }
}

Status Renewer::close() {
  watching_ = {};
  renewing_ = {};
  return site_.repeat(tenure_.closing()).error();
}

}  // namespace clus::node

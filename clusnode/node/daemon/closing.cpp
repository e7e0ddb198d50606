#include "node/daemon/closing.hpp"

#include <algorithm>

#include "base/log.hpp"
#include "base/text.hpp"
#include "keeper/keeper.hpp"
#include "model/ground/keys.hpp"
#include "node/host/lease_clock.hpp"
#include "node/refusal.hpp"

namespace clus::node {

void Pulses::overhear(const store::Batch& batch) {
  const Millis now_ms = raw_ms();
  const std::lock_guard lock(mutex_);
  for (const store::Event& event : batch.events) closer_.see(event, now_ms);
}

Closing::Closing(Pulses& pulses, store::Store& copy, store::Store& origin)
    : pulses_(pulses), copy_(copy), origin_(origin), thread_([this](const std::stop_token& stop) { run(stop); }) {}

// The thread that closes each resource runner's lease when it expires. Sleeps for less than the shortest lease timeout,
// so that a lease renewed during a sleep cannot expire before the sleep ends.
void Closing::run(const std::stop_token& stop) {
  constexpr Millis kLongestPause_ms = 1'000, kAfterFailure_ms = 50;
  static_assert(kLongestPause_ms < model::kShortestHold_ms);
  std::mutex mutex;
  std::condition_variable_any stopped;
  std::unique_lock lock(mutex);
  for (Millis compare_ms = 0; !stop.stop_requested();) {
    Millis pause_ms = kAfterFailure_ms;
    try {
      if (auto due = pulses_.use([](const auto& closer) { return closer.due(raw_ms()); })) close(*std::move(due));
      if (raw_ms() >= compare_ms) {
        compare_ms = raw_ms() + kLongestPause_ms;
        compare_with_copy();
      }
      const auto next_ms = pulses_.use([](const auto& closer) { return closer.next_ms(); });
      pause_ms = std::min(compare_ms, next_ms.value_or(compare_ms)) - raw_ms();
    } catch (const std::exception& e) {  // other threads already log that the site is unreachable
      log::debug(e.what());
    }
    stopped.wait_for(lock, stop, std::chrono::milliseconds(pause_ms), [] { return false; });
  }
}

// Loads all lease renewals from etcd if this daemon has seen none for some open lease. Otherwise, a lease whose holder
// died before the daemon started would never expire.
void Closing::compare_with_copy() {
  const store::RangeResult shifts = must(copy_.range(store::below(std::string(model::keys::kShifts))));
  const bool knows_all = std::ranges::all_of(shifts.kvs, [&](const store::Kv& row) {
    const model::Shift shift = model::decode_shift(row.value).value_or(model::Shift{});
    return !shift.is_open || pulses_.use([&](const auto& closer) { return closer.knows(shift); });
  });
  if (knows_all) return;
  const store::RangeResult all = must(origin_.range(store::below(std::string(model::keys::kPulses))));
  pulses_.use([&](auto& closer) { closer.see_all(all, raw_ms()); });
}

// Closes expired leases. If one belongs to the elected daemon's machine, also deletes the election key, so that a
// successor is elected at once.
void Closing::close(runner::Closer::Closing closing) {
  const std::string term = must(keeper::read_term(origin_));
  const auto is_keeper = [&](const model::Shift& shift) {
    return same_folded(shift.machine, keeper::machine_of(term));
  };
  if (std::ranges::any_of(closing.shifts, is_keeper)) {
    closing.txn.guards.push_back({.key = keeper::kKeeperKey, .target = store::Guard::Target::Value, .value = term});
    closing.txn.then.emplace_back(store::Delete{keeper::kKeeperKey});
  }
  const store::TxnResult result = must(origin_.txn(closing.txn));
  pulses_.use([&](auto& closer) { closer.hear(closing, result, raw_ms()); });
  if (!result.succeeded) return;
  for (const model::Shift& shift : closing.shifts)
    log::warning("The lease of " + shift.machine + " expired: its runner did not renew it.");
}

}  // namespace clus::node

#include "runner/core/tenure.hpp"

#include <algorithm>
#include <utility>

#include "model/ground/keys.hpp"

namespace clus::runner {

Tenure::Tenure(std::string machine, std::string id) : pulse_{{std::move(machine), std::move(id), true}} {}

Tenure::Renewal Tenure::opening(store::Revision last, Millis now_ms, Millis hold_ms) {
  Renewal first = renewal(now_ms, hold_ms);
  const std::string key = model::keys::shift(shift().machine);
  first.txn.guards = {{.key = key, .number = last}};
  first.txn.then.emplace_back(store::Put{key, model::encode_shift(shift())});
  return first;
}

// Builds the next renewal of the lease. Other machines see only the latest renewal, so it never expires before an
// earlier one, even if the timeout was shortened. Its guards keep a delayed renewal from replacing a newer one.
Tenure::Renewal Tenure::renewal(Millis now_ms, Millis hold_ms) {
  asked_until_ms_ = std::max(asked_until_ms_, now_ms + hold_ms);
  pulse_.hold_ms = asked_until_ms_ - now_ms;
  ++pulse_.count;
  const std::string key = model::keys::pulse(shift().machine), value = encode_pulse(pulse_);
  return {{.guards = guards_before(pulse_), .then = {store::Put{key, value}}, .otherwise = {store::Range{.key = key}}},
          asked_until_ms_};
}

void Tenure::hear(const Renewal& renewal, const store::TxnResult& result, Millis now_ms) {
  if (has_begun_ && !may_act(now_ms)) return;
  // The transaction fails if the lease is closed, but also for a duplicate or overtaken renewal, which still counts.
  // The stored renewal tells which.
  if (!result.succeeded) {
    const std::vector<store::Kv>& found = std::get<store::RangeResult>(result.responses.front()).kvs;
    const auto pulse = found.empty() ? std::nullopt : decode_pulse(found.front().value);
    if (!pulse || pulse->shift != shift()) {
      until_ms_ = 0;
      return;
    }
  }
  has_begun_ = true;
  until_ms_ = std::max(until_ms_, renewal.until_ms);
}

store::Txn Tenure::closing() const {
  model::Shift ended = shift();
  // `is_ending` tells a clean shutdown from a lost machine, whose lease is closed without it.
  ended.is_ending = true;
  return {.guards = guards_before({shift(), pulse_.count + 1}), .then = closing_of(ended)};
}

store::Txn notice_of_end(model::Shift shift) {
  shift.is_ending = true;
  return {.guards = {takes_orders_guard(shift)},
          .then = {store::Put{model::keys::shift(shift.machine), model::encode_shift(shift)}}};
}

}  // namespace clus::runner

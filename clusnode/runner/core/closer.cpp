#include "runner/core/closer.hpp"

#include <algorithm>

#include "model/ground/keys.hpp"

namespace clus::runner {

void Closer::see_pulse(const store::Kv& row, Millis now_ms) {
  const auto pulse = decode_pulse(row.value);
  if (!pulse) return;
  Seen& seen = seen_[row.key];
  if (row.mod_rev > seen.revision) seen = {*pulse, row.mod_rev, now_ms + pulse->hold_ms + margin_ms(pulse->hold_ms)};
}

void Closer::see(const store::Event& event, Millis now_ms) {
  if (!event.kv.key.starts_with(model::keys::kPulses)) return;
  if (event.type == store::Event::Type::Put) return see_pulse(event.kv, now_ms);
  const auto seen = seen_.find(event.kv.key);
  if (seen != seen_.end() && seen->second.revision < event.kv.mod_rev) seen_.erase(seen);
}

void Closer::see_all(const store::RangeResult& pulses, Millis now_ms) {
  std::erase_if(seen_, [&](const auto& each) {
    return each.second.revision <= pulses.revision &&
           std::none_of(pulses.kvs.begin(), pulses.kvs.end(), [&](const auto& row) { return row.key == each.first; });
  });
  for (const store::Kv& row : pulses.kvs) see_pulse(row, now_ms);
}

bool Closer::knows(const model::Shift& shift) const {
  const auto seen = seen_.find(model::keys::pulse(shift.machine));
  return seen != seen_.end() && seen->second.pulse.shift.id == shift.id;
}

std::optional<Millis> Closer::next_ms() const {
  const Seen* first = nullptr;
  for (const auto& [key, seen] : seen_)
    if (first == nullptr || seen.due_ms < first->due_ms) first = &seen;
  if (first == nullptr) return std::nullopt;
  const Millis together_until_ms = first->due_ms + 2 * first->pulse.hold_ms / kRenewalsPerHold;
  Millis next_ms = first->due_ms;
  for (const auto& [key, seen] : seen_)
    if (seen.due_ms <= together_until_ms) next_ms = std::max(next_ms, seen.due_ms);
  return next_ms;
}

std::optional<Closer::Closing> Closer::due(Millis now_ms) const {
  if (const auto next = next_ms(); !next || now_ms < *next) return std::nullopt;
  Closing closing{{.otherwise = {store::below(std::string(model::keys::kPulses))}}, {}};
  for (const auto& [key, seen] : seen_) {
    if (now_ms < seen.due_ms) continue;
    closing.txn.guards.push_back({.key = key, .number = seen.revision});
    for (store::Op& change : closing_of(seen.pulse.shift)) closing.txn.then.push_back(std::move(change));
    closing.shifts.push_back(seen.pulse.shift);
  }
  return closing;
}

void Closer::hear(const Closing& closing, const store::TxnResult& result, Millis now_ms) {
  if (!result.succeeded) return see_all(std::get<store::RangeResult>(result.responses.front()), now_ms);
  for (const model::Shift& shift : closing.shifts)
    if (knows(shift)) seen_.erase(model::keys::pulse(shift.machine));
}

}  // namespace clus::runner

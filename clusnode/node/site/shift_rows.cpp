#include "node/site/shift_rows.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/state/nodes/shifts.hpp"

namespace clus::node {

bool is_of_runners(std::string_view key) {
  return key.starts_with(model::keys::kShifts) || key.starts_with(model::keys::kPulses) ||
         key.starts_with(model::keys::kLocks) || key.starts_with(model::keys::kFences) ||
         key.starts_with(model::keys::kAgentProbes);
}

bool wants_runner(const Files& files) {
  std::error_code unknown;
  return exists(files.permissions(), unknown) || unknown;
}

std::uint64_t allowlist_time(const Files& files) {
  std::error_code missing;
  return static_cast<std::uint64_t>(last_write_time(files.permissions(), missing).time_since_epoch().count());
}

Status sweep_shifts(store::Store& store, const std::string& without_runner) {
  const auto rows = store.range(store::below(std::string(model::keys::kShifts)));
  if (!rows) return rows.error();
  for (const store::Kv& row : rows->kvs) {
    const auto shift = model::decode_shift(row.value);
    if (!shift || shift->is_open) continue;
    const auto roster = read_roster(store);
    if (!roster) return roster.error();
    const auto is_its = [&](const Machine& each) { return same_folded(each.name, shift->machine); };
    const bool is_known = roster->find(shift->machine) != nullptr || std::ranges::any_of(roster->former, is_its);
    if (is_known && !same_folded(shift->machine, without_runner)) continue;
    const store::Guard same_shift{.key = row.key, .number = row.mod_rev};
    const store::Guard same_roster{.key = kRosterKey, .cmp = store::Guard::Cmp::Lt, .number = rows->revision + 1};
    const auto swept = store.txn({.guards = {same_shift, same_roster},
                                  .then = {store::Delete{row.key}, store::Delete{model::keys::pulse(shift->machine)},
                                           store::Delete{model::keys::readiness(shift->machine)}}});
    if (!swept) return swept.error();
  }
  return {};
}

}  // namespace clus::node

#include "runner/core/fences.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "model/ground/keys.hpp"

namespace clus::runner {
namespace {

using model::Fence;
using Stage = Fence::Stage;

// Returns a transaction guard that holds while the fence's reason is unchanged: the target's lock, or its probe result
// that shows a stray resource. Returns nothing if that reason is gone.
std::optional<store::Guard> guard_of_reason(const FenceView& view, const Fence& fence) {
  for (const Lock& lock : view.locks_of(fence.machine))
    if (lock.revision == fence.lock)
      return store::Guard{.key = std::string(model::keys::kLocks) + lock.name, .number = lock.revision};
  for (const FenceView::Stray& stray : view.strays)
    if (fence.lock == 0 && same_folded(stray.machine, fence.machine) && stray.resource_id == fence.resource_id)
      return store::Guard{.key = model::keys::agent_probes(stray.machine), .number = stray.revision};
  return std::nullopt;
}

// Returns whether the stored leases, locks and probe results still justify the fence. The requester may withdraw it
// nevertheless.
bool has_reason(const FenceView& view, const Fence& fence) {
  const model::Shift target = view.shift_of(fence.machine);
  if (!view.shift_with(fence.requester_shift).takes_orders() || target.id != fence.target_shift) return false;
  if (fence.cause == Fence::Cause::Test) return view.locks_of(fence.machine).empty();
  return guard_of_reason(view, fence) && (fence.cause == Fence::Cause::FailedStop || !target.is_open);
}

void give_up_attempt(Fence& fence) {
  if (fence.stage == Stage::Begun) fence.is_in_doubt = true;
  fence.stage = fence.cause == Fence::Cause::Test ? Stage::Withdrawn : Stage::Requested;
}

store::Guard unchanged_since(const FenceView& view, const store::Range& keys) {
  return {.key = keys.key, .end = keys.end, .cmp = store::Guard::Cmp::Lt, .number = view.revision + 1};
}

store::Range all_fences() { return store::below(std::string(model::keys::kFences)); }

}  // namespace

const FenceView::Row* FenceView::find(const std::string& machine) const {
  const auto found =
      std::ranges::find_if(rows, [&](const Row& row) { return same_folded(row.fence.machine, machine); });
  return found == rows.end() ? nullptr : &*found;
}

model::Shift FenceView::shift_of(const std::string& machine) const {
  const auto found = std::ranges::find_if(shifts, [&](const auto& each) { return same_folded(each.machine, machine); });
  return found == shifts.end() ? model::Shift{} : *found;
}

model::Shift FenceView::shift_with(const std::string& id) const {
  const auto found = std::ranges::find(shifts, id, &model::Shift::id);
  return found == shifts.end() ? model::Shift{} : *found;
}

std::vector<Lock> FenceView::locks_of(const std::string& machine) const {
  std::vector<Lock> own = locks;
  std::erase_if(own, [&](const Lock& each) { return !same_folded(each.machine, machine); });
  return own;
}

bool FenceView::holds(const std::string& machine, const std::string& resource_id) const {
  return std::ranges::count(locks_of(machine), resource_id, &Lock::resource_id) != 0;
}

bool keeps_majority(const FenceView& view, const std::string& machine, const model::SiteVoters& voters) {
  const auto stays = [&](const std::string& voter) {
    const FenceView::Row* const row = view.find(voter);
    const bool may_go_off = row != nullptr && (row->fence.stage == Stage::Begun || row->fence.is_in_doubt);
    return voters.is_up(voter) && !may_go_off && !same_folded(voter, machine);
  };
  return !voters.has(machine) || static_cast<std::size_t>(std::ranges::count_if(voters.all, stays)) >= voters.needed();
}

bool is_abandoned_test(const FenceView& view, const Fence& fence) {
  return fence.is_failed_test() && fence.is_in_doubt && !view.shift_with(fence.executor_shift).is_open;
}

Result<FenceView> read_fence_view(store::Store& store) {
  const auto read = store.txn(
      {.then = {all_fences(), store::below(std::string(model::keys::kShifts)),
                store::below(std::string(model::keys::kLocks)), store::below(std::string(model::keys::kAgentProbes))}});
  if (!read) return read.error();
  const auto part = [&](std::size_t at) -> auto& { return std::get<store::RangeResult>(read->responses.at(at)).kvs; };
  auto locks = decode_locks(part(2));
  if (!locks) return locks.error();
  FenceView view{.revision = read->revision, .locks = *std::move(locks)};
  for (const store::Kv& row : part(0)) {
    const auto record = model::decode(row.value);
    if (!record) return Error::DatabaseCorrupt;
    view.rows.push_back({model::fence_in(*record), row.mod_rev});
  }
  for (const store::Kv& row : part(1)) {
    const auto shift = model::decode_shift(row.value);
    if (!shift) return Error::DatabaseCorrupt;
    view.shifts.push_back(*shift);
  }
  for (const store::Kv& row : part(3)) {
    const model::AgentProbes probes = model::agent_probes_in(model::decode(row.value).value_or(model::Record{}));
    for (const auto& [id, probe] : probes.by_resource)
      if (probe.may_run()) view.strays.push_back({probes.machine, id, row.mod_rev});
  }
  return view;
}

std::vector<Fence> Fences::tend(const FenceView& view, const Round& round) {
  std::vector<Fence> news;
  for (const FenceView::Row& row : view.rows) {
    const Fence next = tended(view, row, round);
    if (next != row.fence && put(next, row.revision) && next.is_open() != row.fence.is_open()) news.push_back(next);
  }
  for (const Fence& wanted : round.wanted)
    if (request(view, wanted, round.site_ms)) news.push_back(wanted);
  return news;
}

Fence Fences::tended(const FenceView& view, const FenceView::Row& row, const Round& round) {
  Fence fence = row.fence;
  auto& [revision, since_ms] = seen_[fence.machine];
  if (std::exchange(revision, row.revision) != row.revision) since_ms = round.now_ms;
  if (round.now_ms - since_ms >= kFenceDoubt_ms) fence.is_in_doubt = false;
  if (fence.stage == Stage::Begun) {
    const bool goes_on = fence.executor_shift == shift_.id ? round.executing.contains(fence.machine)
                                                           : view.shift_with(fence.executor_shift).is_open;
    if (goes_on) return row.fence;
    if (fence.cause == Fence::Cause::Test && fence.executor_shift != shift_.id)
      fence.troubles[fence.executor] = "It was lost during the test, so the device may be its own.";
    give_up_attempt(fence);
  }
  if (!fence.is_open()) return fence;
  if (fence.requester_shift == shift_.id && fence.cause != Fence::Cause::Test) {
    const auto is_same = [&](const Fence& each) {
      return same_folded(each.machine, fence.machine) && each.resource_id == fence.resource_id;
    };
    const auto wanted = std::ranges::find_if(round.wanted, is_same);
    fence.stage = wanted == round.wanted.end() ? Stage::Withdrawn : wanted->stage;
  }
  if (!has_reason(view, fence)) fence.stage = Stage::Withdrawn;
  if (!fence.is_open()) fence.at_ms = round.site_ms;
  return fence;
}

Status Fences::request(const FenceView& view, Fence wanted, Millis site_ms) const {
  const FenceView::Row* const last = view.find(wanted.machine);
  wanted.requester_shift = shift_.id;
  wanted.target_shift = view.shift_of(wanted.machine).id;
  wanted.at_ms = site_ms;
  for (const Lock& lock : view.locks_of(wanted.machine))
    if (wanted.lock == 0 && lock.resource_id == wanted.resource_id) wanted.lock = lock.revision;
  if (!has_reason(view, wanted)) return Error::InvalidState;
  if (last == nullptr) return put(wanted, 0);
  if (last->fence.is_open()) return Error::InvalidState;
  wanted.count = last->fence.count;
  wanted.is_in_doubt = last->fence.is_in_doubt;
  return put(wanted, last->revision);
}

// Returns whether this runner may execute the request to fence `machine`. A machine that is being fenced fences nobody,
// or two machines could power each other off.
bool Fences::may_begin(const FenceView& view, const std::string& machine) const {
  const FenceView::Row *const row = view.find(machine), *const own = view.find(shift_.machine);
  if (row == nullptr || row == own || (own != nullptr && own->fence.stage == Stage::Begun)) return false;
  if (row->fence.cause == Fence::Cause::Test && row->fence.requester_shift != shift_.id) return false;
  return row->fence.stage == Stage::Requested && has_reason(view, row->fence) &&
         view.shift_with(shift_.id).takes_orders();
}

Result<Fences::Attempt> Fences::begin(const FenceView& view, const std::string& machine,
                                      const model::SiteVoters& voters) const {
  if (!may_begin(view, machine)) return Error::Aborted;
  if (!keeps_majority(view, machine, voters)) return Error::InvalidState;
  auto [fence, revision] = *view.find(machine);
  const auto is_spare = [&](const std::string& voter) { return keeps_majority(view, voter, voters); };
  if (fence.cause == Fence::Cause::Test && !std::ranges::all_of(voters.all, is_spare)) return Error::InvalidState;
  fence.stage = Stage::Begun;
  fence.executor = shift_.machine;
  fence.executor_shift = shift_.id;
  fence.troubles.erase(shift_.machine);
  std::vector guards{takes_orders_guard(shift_), unchanged_since(view, {model::keys::shift(machine)})};
  guards.push_back(unchanged_since(view, all_fences()));
  if (const auto reason = guard_of_reason(view, fence)) guards.push_back(*reason);
  if (const Status begun = put(fence, revision, std::move(guards)); !begun) return begun.error();
  return Attempt{fence.machine, fence.target_shift, view.locks_of(machine)};
}

Result<std::optional<Fences::Renewal>> Fences::last_renewal(const Attempt& attempt) const {
  const auto rows = store_.range({.key = model::keys::pulse(attempt.machine)});
  if (!rows) return rows.error();
  const auto pulse = rows->kvs.empty() ? std::nullopt : decode_pulse(rows->kvs.front().value);
  if (!pulse || pulse->shift.id != attempt.target_shift) return std::optional<Renewal>();
  return std::optional(Renewal{*pulse, rows->kvs.front().mod_rev});
}

Status Fences::end_lease(const Renewal& last) const {
  const store::Guard is_last{.key = model::keys::pulse(last.pulse.shift.machine), .number = last.revision};
  return store_.txn({.guards = {is_last}, .then = closing_of(last.pulse.shift)}).error();
}

Result<Fence> Fences::finish(const Attempt& attempt, Millis site_ms) const {
  const auto view = read_fence_view(store_);
  if (!view) return view.error();
  // Free no lock while the target's lease is open. If its renewals go on, the device has powered off another machine.
  if (view->shift_with(attempt.target_shift).is_open) return Error::Busy;
  for (const Lock& lock : attempt.locks)
    if (const Status freed = free_lock(store_, lock); !freed) return freed.error();
  const auto is_its = [&](const FenceView::Stray& each) { return same_folded(each.machine, attempt.machine); };
  if (view->shift_of(attempt.machine).id == attempt.target_shift && std::ranges::any_of(view->strays, is_its))
    if (const Status forgotten = model::forget_agent_probes(store_, attempt.machine); !forgotten)
      return forgotten.error();
  return amend(attempt.machine, [&](Fence& fence) {
    if (fence.stage != Stage::Begun || fence.executor_shift != shift_.id) return;
    fence.stage = Stage::Done;
    fence.troubles.clear();
    fence.at_ms = site_ms;
    ++fence.count;
  });
}

Status Fences::fail(const std::string& machine, const std::string& trouble) const {
  const auto note = [&](Fence& fence) {
    if (!fence.is_open()) return;
    fence.troubles[shift_.machine] = trouble;
    if (fence.stage == Stage::Requested || (fence.stage == Stage::Begun && fence.executor_shift == shift_.id))
      give_up_attempt(fence);
  };
  return amend(machine, note).error();
}

Status Fences::note_power_on(const std::string& machine, const std::string& trouble) const {
  const auto note = [&](Fence& fence) {
    if (fence.stage != Stage::Done) return;
    fence.is_powered_on = trouble.empty();
    if (!trouble.empty()) fence.troubles[shift_.machine] = trouble;
  };
  return amend(machine, note).error();
}

Status Fences::put(const Fence& fence, store::Revision revision, std::vector<store::Guard> guards) const {
  const std::string key = model::keys::fence(fence.machine);
  guards.push_back({.key = key, .number = revision});
  const auto result = store_.txn({.guards = std::move(guards), .then = {store::Put{key, model::encode_fence(fence)}}});
  if (!result) return result.error();
  return result->succeeded ? Error::None : Error::Aborted;
}

Result<Fence> Fences::amend(const std::string& machine, const std::function<void(Fence&)>& change) const {
  for (;;) {
    const auto view = read_fence_view(store_);
    if (!view) return view.error();
    const FenceView::Row* const row = view->find(machine);
    if (row == nullptr) return Error::Aborted;
    Fence fence = row->fence;
    change(fence);
    const Status written = fence == row->fence ? Status() : put(fence, row->revision);
    if (written) return fence;
    if (written.error() != Error::Aborted) return written.error();
  }
}

}  // namespace clus::runner

#include "node/runner/fencer.hpp"

#include "base/log.hpp"
#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/hosting/track_record.hpp"
#include "node/refusal.hpp"
#include "node/runner/fence_execution.hpp"
#include "node/runner/futures.hpp"
#include "node/site/stored_voters.hpp"

namespace clus::node {
namespace {

// How long a machine that has lost its lease gets to acquire a new one before it is fenced. The longer period applies
// from the start of this machine's own lease, because one outage may have ended both leases.
constexpr Millis kFenceGrace_ms = 3'000, kFenceGraceOfNewShift_ms = 20'000;
constexpr Millis kRequestLasts_ms = 2'500;

model::Fence fence_for(const std::string& machine, model::Fence::Cause cause, const model::Assignment& assignment) {
  return {.machine = machine,
          .cause = cause,
          .cluster_id = assignment.cluster_id,
          .resource_id = assignment.resource_id,
          .resource = assignment.name};
}

}  // namespace

std::string Fencer::request(const runner::Lock& awaited, const model::Assignment& assignment) {
  model::Fence fence = fence_for(awaited.machine, model::Fence::Cause::Lost, assignment);
  fence.lock = awaited.revision;
  return note_need(fence);
}

std::string Fencer::request_for_stray(const std::string& machine, const model::Assignment& assignment) {
  return note_need(fence_for(machine, model::Fence::Cause::Stray, assignment));
}

std::string Fencer::note_need(const model::Fence& fence) {
  const std::lock_guard lock(mutex_);
  const Millis now_ms = boot_ms();
  Need& need = needs_[{fence.machine, fence.resource_id}];
  if (need.until_ms < now_ms || need.fence != fence)
    need = {fence, std::max(now_ms + kFenceGrace_ms, began_ms_ + kFenceGraceOfNewShift_ms)};
  need.until_ms = now_ms + kRequestLasts_ms;
  if (!need.progress.empty()) return need.progress;
  return devices_.entry_of(fence.machine) ? fence.machine + " will be fenced unless it returns." : devices_.mistake();
}

void Fencer::set_stuck(std::vector<model::Assignment> stuck) {
  const std::lock_guard lock(mutex_);
  stuck_ = std::move(stuck);
}

// Creates, withdraws and executes fence requests. Store errors are logged only at debug level, because other components
// report an outage.
void Fencer::round() try {
  devices_.round();
  runner::Fences::Round now;
  for (auto& [machine, execution] : executions_) {
    if (has_result(execution.has_failed) && execution.has_failed.get()) {
      execution.rests_until_ms = boot_ms() + kAfterDeviceTrouble_ms;
      devices_.check_again(machine);
    }
    if (execution.has_failed.valid()) now.executing.insert(machine);
  }
  follow_own_request();
  if (!has_work()) return;
  runner::FenceView view = must(runner::read_fence_view(site_.origin()));
  now.wanted = wanted_for_starts(view);
  if (const auto own = wanted_for_stops(view)) now.wanted.push_back(*own);
  now.now_ms = boot_ms();
  now.site_ms = site_.context().clock.now();
  for (const model::Fence& each : fences_.tend(view, now)) record_fence(site_, each);
  view = must(runner::read_fence_view(site_.origin()));
  for (const auto& [fence, revision] : view.rows) {
    if (fences_.may_begin(view, fence.machine)) execute(fence);
    if (runner::is_abandoned_test(view, fence)) undo_test(fence);
  }
} catch (const Refusal& refusal) {
  log::debug(refusal.what());
}

// Reschedules waiting groups when the request to fence this machine has ended. The planner places no group here while
// the request is open, and does not notice its end by itself.
void Fencer::follow_own_request() try {
  const auto rows = must(site_.store().range({.key = model::keys::fence(shift_.machine)})).kvs;
  if (rows.empty() || rows.front().mod_rev == followed_) return;
  if (!model::fence_in(model::decode(rows.front().value).value_or(model::Record{})).is_open())
    wake_waiting_groups(site_.context(), shift_);
  followed_ = rows.front().mod_rev;
} catch (const Refusal& refusal) {
  log::debug(refusal.what());
}

// Returns whether any fence is needed, open or in doubt. Reads only the local replica, so that idle rounds do not load
// etcd.
bool Fencer::has_work() {
  {
    const std::lock_guard lock(mutex_);
    std::erase_if(needs_, [](const auto& each) { return each.second.until_ms < boot_ms(); });
    if (!needs_.empty() || !stuck_.empty()) return true;
  }
  const auto rows = must(site_.store().range(store::below(std::string(model::keys::kFences)))).kvs;
  return std::ranges::any_of(rows, [](const store::Kv& row) {
    const model::Fence fence = model::fence_in(model::decode(row.value).value_or(model::Record{}));
    return fence.is_open() || fence.is_in_doubt;
  });
}

std::vector<model::Fence> Fencer::wanted_for_starts(const runner::FenceView& view) {
  std::vector<model::Fence> wanted;
  {
    const std::lock_guard lock(mutex_);
    for (auto& [key, need] : needs_) {
      const auto* const row = view.find(need.fence.machine);
      need.progress = row != nullptr && row->fence.is_open() ? describe_fence(row->fence) : "";
      if (need.from_ms <= std::min(boot_ms(), need.until_ms)) wanted.push_back(need.fence);
    }
  }
  std::erase_if(wanted, [&](const auto& each) { return !devices_.entry_of(each.machine) && !is_offered(view, each); });
  return wanted;
}

// Returns whether this machine should request its own fence because it cannot stop the resource `stuck`. Another
// machine must be able to execute the request, or the other roles would move for nothing.
bool Fencer::fences_for(const runner::FenceView& view, const model::Assignment& stuck) {
  if (!devices_.permits_own_fence() ||
      !is_offered(view, fence_for(shift_.machine, model::Fence::Cause::FailedStop, stuck)) ||
      !runner::keeps_majority(view, shift_.machine, stored_voters(site_.store())))
    return false;
  const model::TrackRecord record = must(model::read_track_record(site_.context(), stuck));
  return record.justifies_fence(view.holds(shift_.machine, stuck.resource_id));
}

std::string Fencer::announce(const model::Assignment& assignment) try {
  if (!fences_for(must(runner::read_fence_view(site_.store())), assignment)) return {};
  return " If it cannot be terminated, " + shift_.machine + " will be powered off as soon as " +
         std::to_string(kFenceAfterStuck_ms / 1'000) + " seconds after the first attempt, by fencing.";
} catch (const Refusal&) {
  return {};
}

// Returns the request to fence this machine after a failed stop, if one is justified, and moves the healthy roles away.
// The moves begin only once the request is stored, so that users can see the reason.
std::optional<model::Fence> Fencer::wanted_for_stops(const runner::FenceView& view) {
  std::unique_lock lock(mutex_);
  const std::vector<model::Assignment> all_stuck = stuck_;
  lock.unlock();
  std::vector<model::Assignment> stuck = all_stuck;
  std::erase_if(stuck, [&](const model::Assignment& each) { return !fences_for(view, each); });
  if (stuck.empty()) return std::nullopt;
  const auto* const row = view.find(shift_.machine);
  const bool is_open = row != nullptr && row->fence.is_open();
  const auto named =
      is_open ? std::ranges::find(stuck, row->fence.resource_id, &model::Assignment::resource_id) : stuck.end();
  const bool is_stored = named != stuck.end();
  model::Fence fence = fence_for(shift_.machine, model::Fence::Cause::FailedStop, is_stored ? *named : stuck.front());
  if (!is_stored) evacuation_ = {};
  if (!is_stored || !evacuation_.advance(site_.context(), shift_, all_stuck))
    fence.stage = model::Fence::Stage::Announced;
  return fence;
}

bool Fencer::is_offered(const runner::FenceView& view, const model::Fence& fence) {
  return std::ranges::any_of(view.shifts, [&](const model::Shift& shift) {
    const auto its = shift.takes_orders() ? must(model::read_readiness(site_.store(), shift.machine)) : std::nullopt;
    if (!its) return false;
    return std::ranges::any_of(fence.cause == model::Fence::Cause::FailedStop ? its->fences_after_stop : its->fences,
                               [&](const std::string& each) { return same_folded(each, fence.machine); });
  });
}

// Starts executing a fence request in the background, if fencing.json has a device for the target and permits the
// fence. A test is attempted even without a device, so that it fails and ends.
void Fencer::execute(const model::Fence& fence) {
  const auto entry = devices_.entry_of(fence.machine);
  if (!entry && fence.cause != model::Fence::Cause::Test) return;
  if (entry && !entry->after_failed_stop && fence.cause == model::Fence::Cause::FailedStop) return;
  launch(fence, [this, fence] { return execute_fence(site_, devices_, fences_, fence); });
}

// Restores the power, in the background, after a fence test whose executor was lost. The attempt always counts as
// failed and so is repeated, because the device may obey the test's "off" late.
void Fencer::undo_test(const model::Fence& test) {
  launch(test, [this, test] {
    undo_fence_test(devices_, test);
    return true;
  });
}

void Fencer::launch(const model::Fence& fence, std::function<bool()> attempt) {
  Execution& execution = executions_[fence.machine];
  if (execution.has_failed.valid()) return;
  if (std::exchange(execution.request_ms, fence.at_ms) == fence.at_ms && boot_ms() < execution.rests_until_ms) return;
  execution.has_failed = std::async(std::launch::async, std::move(attempt));
}

}  // namespace clus::node

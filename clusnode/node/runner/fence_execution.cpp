#include "node/runner/fence_execution.hpp"

#include <algorithm>
#include <thread>

#include "base/log.hpp"
#include "model/hosting/group_history.hpp"
#include "model/hosting/track_record.hpp"
#include "node/host/lease_clock.hpp"
#include "node/runner/fence_agent.hpp"

namespace clus::node {
namespace {

constexpr Millis kBetweenLeasePolls_ms = 250;
constexpr Millis kLeaseEnds_ms = model::kLongestHold_ms + 10'000;
constexpr int kTriesToPowerOn = 3, kTriesToCount = 5;

// Returns how long a powered-off machine must miss lease renewals before its lease is closed early. Only that silence
// shows that the device switched the right machine, so the time is at least the default lease timeout.
constexpr Millis silence_after_off_ms(Millis hold_ms) {
  return std::max(model::kDefaultHold_ms, 2 * hold_ms / runner::kRenewalsPerHold);
}

// Counts a fence toward the limit of fences that one resource's failed stops may cause. A retried write may count
// twice, which errs toward fewer fences.
void count_against_resource(SiteLine& site, const model::Fence& fence) {
  for (int tries = 1;; ++tries) {
    const Status counted = model::count_fence(site.context(), fence.cluster_id, fence.resource_id);
    if (counted) return;
    if (tries == kTriesToCount) return log::warning("Cannot count that fence. " + in_words(counted.error()));
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
}

class FenceExecution {
 public:
  FenceExecution(SiteLine& site, DeviceWatch& devices, const runner::Fences& fences, const model::Fence& fence)
      : site_(site), devices_(devices), fences_(fences), fence_(fence), machine_(fence.machine) {}

  // Fences the target with one device; throws on failure. Does nothing if another machine has claimed the request, or
  // the request has changed.
  void use(const runner::FenceDevice& device, bool powers_on) {
    if (devices_.is_wrong(machine_, device)) throw Refusal(kWrongDevice);
    const bool was_on = is_powered_on(device);
    const auto attempt = begin();
    if (!attempt) return;
    log::warning("Fencing " + machine_ + ".");
    try {
      power_off(device);
      record_fence(site_, finish(*attempt, device), attempt->locks);
    } catch (const Refusal&) {
      // A failed test must restore the power, even if the device has switched off the wrong machine.
      if (is_test() && was_on) restore_power(device);
      throw;
    }
    if (powers_on || is_test()) (void)fences_.note_power_on(machine_, restore_power(device));
  }

  bool is_test() const { return fence_.cause == model::Fence::Cause::Test; }

 private:
  std::optional<runner::Fences::Attempt> begin() {
    const runner::FenceView view = must(runner::read_fence_view(site_.origin()));
    if (!fences_.may_begin(view, machine_) || view.find(machine_)->fence.cause != fence_.cause) return std::nullopt;
    const auto attempt = fences_.begin(view, machine_, site_.ask_voters_but(is_test() ? "" : machine_));
    if (attempt.error() == Error::Aborted) return std::nullopt;
    if (attempt.error() == Error::InvalidState)
      throw Refusal("The site would lose its majority without it: other voters are down or being fenced.");
    return must(attempt);
  }

  // Completes a fence after "off": waits for the target's heartbeat and lease to end, and then releases its locks.
  // Throws if the target keeps running. Store errors are retried, because the target may have been etcd's leader; a
  // long outage ends this process with its lease.
  model::Fence finish(const runner::Fences::Attempt& attempt, const runner::FenceDevice& device) {
    for (;; std::this_thread::sleep_for(std::chrono::milliseconds(kBetweenLeasePolls_ms))) {
      try {
        if (!await_silence(attempt)) break;
        return must(fences_.finish(attempt, site_.context().clock.now()));
      } catch (const Refusal& refusal) {
        log::debug(refusal.what());
      }
    }
    devices_.note_wrong(machine_, device);
    throw Refusal(kWrongDevice);
  }

  // Waits until the target's heartbeat and lease have both ended, since a runner can outlive its daemon. Returns false
  // if the target keeps renewing either. Time in which etcd does not answer is not counted as silence.
  bool await_silence(const runner::Fences::Attempt& attempt) {
    const Millis last_ms = boot_ms() + kLeaseEnds_ms;
    store::Revision seen = 0;
    for (Millis silent_ms = 0;; silent_ms += kBetweenLeasePolls_ms) {
      const auto renewal = must(fences_.last_renewal(attempt));
      if (!renewal) return !site_.renews_heartbeat(machine_);
      if (seen != renewal->revision) {
        if (seen != 0 && (boot_ms() >= last_ms || site_.renews_heartbeat(machine_))) return false;
        seen = renewal->revision;
        silent_ms = 0;
      } else if (silent_ms > silence_after_off_ms(renewal->pulse.hold_ms)) {
        if (site_.renews_heartbeat(machine_)) return false;
        must(fences_.end_lease(*renewal));
      }
      std::this_thread::sleep_for(std::chrono::milliseconds(kBetweenLeasePolls_ms));
    }
  }

  // Powers the target on, and returns an error text, or an empty string on success. Gives up after three attempts,
  // because somebody may soon be working on the machine.
  std::string restore_power(const runner::FenceDevice& device) {
    for (int tries = 1;; ++tries) {
      try {
        power_on(device);
        log::info("The fence device of " + machine_ + " is switched on again.");
        return {};
      } catch (const Refusal& refusal) {
        if (tries == kTriesToPowerOn) return log_and_summarize(refusal);
      }
      std::this_thread::sleep_for(std::chrono::seconds(2));
    }
  }

  SiteLine& site_;
  DeviceWatch& devices_;
  const runner::Fences& fences_;
  const model::Fence& fence_;
  const std::string& machine_;
};

}  // namespace

bool execute_fence(SiteLine& site, DeviceWatch& devices, const runner::Fences& fences, const model::Fence& fence) {
  FenceExecution execution(site, devices, fences, fence);
  const runner::FenceEntry entry = devices.entry_of(fence.machine).value_or(runner::FenceEntry{});
  std::string troubles;
  for (std::size_t at = 0; at < entry.devices.size(); ++at) {
    if (execution.is_test() && at != fence.device) continue;
    try {
      execution.use(entry.devices[at], entry.powers_on);
      return false;
    } catch (const Refusal& refusal) {
      troubles += (troubles.empty() ? "" : " ") + entry.label_of(at) + log_and_summarize(refusal);
      (void)fences.fail(fence.machine, troubles);
    }
  }
  if (troubles.empty()) (void)fences.fail(fence.machine, "Its fencing.json no longer has the device.");
  return true;
}

void undo_fence_test(DeviceWatch& devices, const model::Fence& test) try {
  const auto entry = devices.entry_of(test.machine);
  if (!entry || test.device >= entry->devices.size() || is_powered_on(entry->devices[test.device])) return;
  log::warning(test.executor + " has left the fence device of " + test.machine + " off in a test. Switching it on.");
  power_on(entry->devices[test.device]);
} catch (const Refusal& refusal) {
  log::warning(log_and_summarize(refusal));
}

void record_fence(SiteLine& site, const model::Fence& fence, const std::vector<runner::Lock>& locks) {
  const std::string text = describe_fence(fence);
  log::warning(text);
  if (fence.cluster_id.empty()) return;
  if (fence.stage == model::Fence::Stage::Done && fence.cause == model::Fence::Cause::FailedStop)
    count_against_resource(site, fence);
  std::vector<std::string> resources{fence.resource_id};
  for (const runner::Lock& lock : locks)
    if (lock.lingers || fence.cause == model::Fence::Cause::FailedStop) resources.push_back(lock.resource_id);
  if (const Status noted = model::note_fence(site.context(), fence.cluster_id, resources, text); !noted)
    log::warning("Cannot add that to the history. " + in_words(noted.error()));
}

}  // namespace clus::node

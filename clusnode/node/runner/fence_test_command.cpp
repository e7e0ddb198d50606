#include "node/runner/fence_test_command.hpp"

#include <unistd.h>

#include <thread>

#include "base/text.hpp"
#include "node/commands/steps.hpp"
#include "node/runner/device_watch.hpp"
#include "node/runner/fence_agent.hpp"
#include "runner/core/fences.hpp"

namespace clus::node {
namespace {

// Prints the power status that a fence device reports, or its error. Returns whether the device works.
bool report_status(SiteLine& site, const std::string& machine, const runner::FenceEntry& entry, std::size_t at) {
  const std::string label = entry.label_of(at);
  try {
    const bool is_on = is_powered_on(entry.devices[at]);
    if (!is_on && site.renews_heartbeat(machine)) throw Refusal(kWrongDevice);
    say(label + printable(entry.devices[at].agent) + " reports that " + machine + (is_on ? " is on." : " is off."));
    return true;
  } catch (const FenceAgentFailure& failure) {
    say(label + failure.what() + " It says: " + failure.message);
  } catch (const Refusal& refusal) {
    say(label + refusal.what());
  }
  return false;
}

// Refuses a test power cycle while any machine runs a resource that requires fencing. A wrong entry in fencing.json
// could cut that machine's power, and its failover would then rely on the same untested file.
void refuse_if_data_is_at_risk(const runner::FenceView& view) {
  const auto held = std::ranges::find_if(view.locks, &runner::Lock::lingers);
  if (held == view.locks.end()) return;
  throw Refusal(held->machine + " runs a resource that requires fencing, and a wrong entry could cut its power " +
                "instead. Take such roles offline first, or accept that risk with --force.");
}

// Stores the request for a test power cycle, or throws if the test is unsafe. Returns the lease of the local runner,
// which will execute the request.
model::Shift request_test(SiteLine& site, const std::string& machine, std::uint32_t device, bool is_forced) {
  const std::string& self = site.self().name;
  if (same_folded(machine, self)) throw Refusal("A machine does not fence itself. Run this on another node.");
  if (!site.is_alive(machine)) throw Refusal(machine + " is not running, so a power cycle would prove nothing.");
  const runner::FenceView view = must(runner::read_fence_view(site.origin()));
  model::Shift shift = view.shift_of(self);
  const auto readiness = must(model::read_readiness(site.origin(), self));
  if (!shift.takes_orders() || !readiness)
    throw Refusal(R"(This machine's runner is not ready. Run "clusnode stop", then "clusnode start".)");
  if (!view.locks_of(machine).empty())
    throw Refusal(machine + " still runs resources. Drain it first: clusctl node pause " + machine + " --drain --wait");
  if (const auto* const last = view.find(machine); last != nullptr && last->fence.is_in_doubt)
    throw Refusal("The last attempt to power " + machine + " off may still take effect. Try again in a minute.");
  if (!is_forced) refuse_if_data_is_at_risk(view);
  const model::Fence fence{.machine = machine, .cause = model::Fence::Cause::Test, .device = device};
  const Status stored = runner::Fences(site.origin(), shift).request(view, fence, site.context().clock.now());
  if (stored.error() == Error::InvalidState || stored.error() == Error::Aborted)
    throw Refusal(machine + " is being fenced already. See \"clusctl health\".");
  must(stored);
  return shift;
}

void await_test(SiteLine& site, const std::string& machine, const model::Shift& shift) {
  constexpr int kMostFailedReads = 5;  // enough consecutive failed reads to outlast an etcd election
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(15);
  for (int failed_reads = 0; failed_reads < kMostFailedReads && std::chrono::steady_clock::now() < deadline;) {
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
    const auto view = runner::read_fence_view(site.origin());
    const auto* const row = view ? view->find(machine) : nullptr;
    failed_reads = row == nullptr ? failed_reads + 1 : 0;
    if (row == nullptr) continue;
    const model::Fence& fence = row->fence;
    if (fence.is_powered_on) return say(describe_fence(fence));
    if (fence.stage == model::Fence::Stage::Withdrawn || !fence.troubles.empty()) throw Refusal(describe_fence(fence));
    if (!view->shift_with(shift.id).is_open) break;
  }
  throw Refusal("The result is unknown. Check the power of all machines, and see runner.log.");
}

}  // namespace

void test_fence(const Files& files, const FenceTest& test) {
  if (::geteuid() != 0) throw Refusal("Run this command as root.");
  SiteLine site(files);
  const Roster roster = must(read_roster(site.origin()));
  const Machine* const found = roster.find(test.machine);
  if (found == nullptr)
    throw Refusal(printable(test.machine) + " is not a machine of the site. \"clusnode status\" lists them.");
  const std::string& machine = found->name;
  const auto entry = runner::fence_entry_of(must(runner::read_fence_file(files.fence_agents())), machine);
  if (!entry) throw Refusal(files.fence_agents().string() + " has no entry for " + machine + ".");
  if (entry->devices.empty()) throw Refusal("The entry of " + machine + " has no device.");
  if (test.device > entry->devices.size())
    throw Refusal("The entry of " + machine + " has no device " + std::to_string(test.device) + ".");
  const unsigned chosen = test.cycles_power ? std::max(test.device, 1U) : test.device;
  bool all_work = true;
  for (std::size_t at = 0; at < entry->devices.size(); ++at)
    if (chosen == 0 || chosen == at + 1) all_work = report_status(site, machine, *entry, at) && all_work;
  if (!all_work) throw Refusal("The entry of " + machine + " failed the test.");
  if (test.cycles_power) return await_test(site, machine, request_test(site, machine, chosen - 1, test.is_forced));
  say("Only --power-cycle proves that the device belongs to " + machine + ".");
}

}  // namespace clus::node

#include "node/runner/agent_prober.hpp"

#include <algorithm>

#include "base/log.hpp"
#include "base/text.hpp"
#include "model/keys.hpp"
#include "node/daemon/alive_key.hpp"
#include "node/host/lease_clock.hpp"
#include "node/refusal.hpp"
#include "node/runner/futures.hpp"
#include "runner/processes/agent_metadata.hpp"

namespace clus::node {
namespace {

constexpr Millis kBetweenAgentProbes_ms = 20'000, kBetweenUnsettledProbes_ms = 5'000, kBetweenAgentLists_ms = 5'000;
constexpr std::ptrdiff_t kMostRoutineProbes = 2, kMostProbes = 16;

// PendingTimeout covers the start and the stop. DeadlockTimeout covers a check, and the stop of a termination.
Status store_advised_timeouts(model::Context context, const model::Duty& duty, const runner::Grant& grant) {
  const auto advised = runner::processes::ask_for_timeouts(grant);
  const auto for_both = [](Millis a_ms, Millis b_ms, Millis default_ms) {
    return std::max(a_ms == 0 ? default_ms : a_ms, b_ms == 0 ? default_ms : b_ms);
  };
  return model::adopt_timeouts(context, duty, for_both(advised.start_ms, advised.stop_ms, duty.pending_ms),
                               for_both(advised.monitor_ms, advised.stop_ms, duty.deadlock_ms));
}

}  // namespace

AgentProber::AgentProber(const Files& files, SiteLine& site, model::Shift shift, runner::Processes& processes)
    : site_(site),
      shift_(std::move(shift)),
      processes_(processes),
      permissions_(runner::open_permissions(files.permissions(), shift_.machine)) {}

void AgentProber::note_change() {
  const std::lock_guard lock(mutex_);
  has_changed_ = true;
  changed_.notify_one();
}

bool AgentProber::make_way(const std::string& lock) {
  const std::lock_guard guard(mutex_);
  has_taken_lock_ = true;
  bool have_ended = true;
  for (auto& [id, job] : jobs_) {
    if (job.lock != lock) continue;
    job.cancel.request_stop();
    have_ended = have_ended && !is_running(job.result);
  }
  return have_ended;
}

// Others tell when the site does not answer.
void AgentProber::round() try {
  std::unique_lock guard(mutex_);
  changed_.wait_for(guard, std::chrono::seconds(1),
                    [this] { return has_changed_ || has_taken_lock_ || running_ != 0; });
  has_changed_ = has_taken_lock_ = false;
  guard.unlock();
  if (found_.machine.empty()) load();
  const store::Range of_agents = store::below(std::string(model::keys::kLocks) + runner::kAgentLocks);
  const auto locks = must(runner::decode_locks(must(site_.store().range(of_agents)).kvs));
  read_agents(locks);
  guard.lock();
  if (has_taken_lock_) return;
  running_ = std::ranges::count_if(
      jobs_, [](const auto& each) { return is_running(each.second.result) && boot_ms() < each.second.overdue_ms; });
  for (const model::Duty& duty : agents_) tend(duty, locks);
  std::erase_if(jobs_, [&](const auto& each) {
    const auto& [id, job] = each;
    return !found_.by_resource.contains(id) && !is_running(job.result) && !is_running(job.timeouts);
  });
  guard.unlock();
  publish();
} catch (const Refusal& refusal) {
  log::debug(refusal.what());
}

void AgentProber::load() {
  const std::string boot = boot_of("/proc");
  for (const store::Kv& row : must(site_.origin().range({.key = model::keys::agent_probes(shift_.machine)})).kvs)
    published_ = model::agent_probes_in(model::decode(row.value).value_or(model::Record{}));
  found_ = {shift_.machine, boot};
  if (published_.boot != boot) return;
  for (const auto& [id, probe] : published_.by_resource) found_.by_resource[id].runs = probe.runs;
}

// They are read after a new lock, so that the answer is about the properties with which the resource is to start.
void AgentProber::read_agents(const std::vector<runner::Lock>& locks) {
  store::Revision newest = newest_lock_;
  for (const runner::Lock& lock : locks) newest = std::max(newest, lock.revision);
  if (newest == newest_lock_ && boot_ms() < agents_due_ms_) return;
  agents_ = must(model::read_possible_duties(site_.context(), shift_.machine));
  std::erase_if(agents_, [](const model::Duty& each) { return each.wish.type != "Generic Script"; });
  newest_lock_ = newest;
  agents_due_ms_ = boot_ms() + kBetweenAgentLists_ms;
  auto before = std::exchange(found_.by_resource, {});
  for (const model::Duty& duty : agents_) found_.by_resource[duty.resource_id] = before[duty.resource_id];
}

void AgentProber::collect(Job& job, model::AgentProbe& probe) {
  const runner::AgentState state = job.result.get();
  if (job.cancel.stop_requested()) return;
  probe = {state.runs.value_or(probe.runs), state.trouble, std::max(probe.answers, job.answers)};
  job.due_ms = boot_ms() + (probe.runs || !probe.trouble.empty() ? kBetweenUnsettledProbes_ms : kBetweenAgentProbes_ms);
}

void AgentProber::tend(const model::Duty& duty, const std::vector<runner::Lock>& locks) {
  Job& job = jobs_[duty.resource_id];
  model::AgentProbe& probe = found_.by_resource[duty.resource_id];
  if (has_result(job.result)) collect(job, probe);
  store::Revision asked = probe.answers;
  for (const runner::Lock& lock : locks)
    if (lock.resource_id == duty.resource_id) asked = std::max(asked, lock.revision);
  if (job.result.valid()) {
    if (boot_ms() >= job.overdue_ms) probe = {probe.runs, "The action \"monitor\" of its agent hangs.", asked};
    return;
  }
  const bool is_asked = asked != probe.answers;
  if (is_asked ? running_ >= kMostProbes : boot_ms() < job.due_ms || running_ >= kMostRoutineProbes) return;
  job.due_ms = boot_ms() + kBetweenUnsettledProbes_ms;
  const runner::Verdict verdict = permissions_->judge(duty, {}, [](const runner::Grant&) { return false; });
  const auto* const grant = std::get_if<runner::Grant>(&verdict);
  if (grant == nullptr) {  // the inspector reports that
    probe = {probe.runs, probe.runs ? std::get<runner::Outcome>(verdict).why : "", asked};
    return;
  }
  if (duty.lacks_timeouts && !is_running(job.timeouts))
    job.timeouts = std::async(std::launch::async, store_advised_timeouts, site_.context(), duty, *grant);
  const auto is_own = [&](const runner::Lock& lock) {
    return same_folded(lock.machine, shift_.machine) &&
           (lock.name == grant->lock || lock.resource_id == duty.resource_id);
  };
  job.answers = asked;
  if (std::ranges::none_of(locks, is_own)) return launch(job, duty, *grant);
  probe = {.answers = asked};
}

void AgentProber::launch(Job& job, const model::Duty& duty, const runner::Grant& grant) {
  const Millis timeout_ms = probe_timeout_of(duty);
  job.lock = grant.lock;
  job.cancel = {};
  job.overdue_ms = boot_ms() + timeout_ms;
  job.result = std::async(std::launch::async, [this, grant, timeout_ms, token = job.cancel.get_token()] {
    return processes_.probe(grant, timeout_ms, token);
  });
  ++running_;
}

void AgentProber::publish() {
  if (found_ == published_) return;
  for (const model::Duty& duty : agents_)
    if (found_.by_resource[duty.resource_id].runs && !published_.by_resource[duty.resource_id].runs)
      log::warning("Resource \"" + duty.name + "\" is running on this machine outside the cluster's control.");
  published_.machine.clear();  // a write that fails may still be made
  const std::string key = model::keys::agent_probes(shift_.machine);
  const auto stored = must(site_.origin().range({.key = key, .keys_only = true})).kvs;
  const store::Guard is_not_late{.key = key, .number = stored.empty() ? 0 : stored.front().mod_rev};
  const store::Put put{key, model::encode_agent_probes(found_)};
  if (must(site_.origin().txn({.guards = {runner::takes_orders_guard(shift_), is_not_late}, .then = {put}})).succeeded)
    published_ = found_;
}

}  // namespace clus::node

#include "node/runner/agent_prober.hpp"

#include <algorithm>

#include "base/log.hpp"
#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/hosting/probe_verdict.hpp"
#include "node/daemon/alive_key.hpp"
#include "node/refusal.hpp"
#include "node/runner/stop_confirmation.hpp"
#include "runner/processes/agent_metadata.hpp"
#include "runner/processes/failures.hpp"

namespace clus::node {
namespace {

constexpr Millis kBetweenAgentProbes_ms = 20'000, kBetweenUnsettledProbes_ms = 5'000, kBetweenAgentLists_ms = 5'000;
constexpr Millis kToKillAgent_ms = 1'000, kConfirmationLasts_ms = 60'000;
constexpr std::ptrdiff_t kMostRoutineProbes = 2, kMostProbes = 16;

// Sets a new OCF resource's timeouts from its agent's metadata: PendingTimeout to cover "start" and "stop", and
// DeadlockTimeout to cover "monitor" and "stop".
Status store_advised_timeouts(model::Context context, const model::Assignment& assignment, const runner::Grant& grant) {
  const auto advised = runner::processes::ask_for_timeouts(grant);
  const auto for_both = [](Millis a_ms, Millis b_ms, Millis default_ms) {
    return std::max(a_ms == 0 ? default_ms : a_ms, b_ms == 0 ? default_ms : b_ms);
  };
  return model::adopt_timeouts(context, assignment, for_both(advised.start_ms, advised.stop_ms, assignment.pending_ms),
                               for_both(advised.monitor_ms, advised.stop_ms, assignment.deadlock_ms));
}

void distrust_absence(runner::AgentState& state) {
  if (state.runs.value_or(false)) return;
  state.is_unknown = true;
  if (state.trouble.empty()) state.trouble = "Its agent reports \"not running\", but a part of it may be left.";
}

}  // namespace

AgentProber::AgentProber(const Files& files, SiteLine& site, model::Shift shift, runner::Processes& processes)
    : files_(files),
      site_(site),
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
    job.monitor.cancel.request_stop();
    job.stop.cancel.request_stop();
    have_ended = have_ended && !job.has_calls();
  }
  return have_ended;
}

void AgentProber::note_start(const std::string& lock) {
  const std::lock_guard guard(mutex_);
  started_.insert(lock);
  has_taken_lock_ = true;
  for (auto& [id, job] : jobs_)
    if (job.lock == lock) job.monitor.due_ms = 0;
  changed_.notify_one();
}

std::vector<model::Assignment> AgentProber::stuck_since(Millis time_ms) {
  const std::lock_guard lock(mutex_);
  std::vector<model::Assignment> stuck;
  for (const auto& [id, job] : jobs_)
    if (job.stuck_ms && *job.stuck_ms <= time_ms) stuck.push_back(job.assignment);
  return stuck;
}

void AgentProber::set_confirmed(const std::string& resource_id, bool is_confirmed) {
  const std::lock_guard lock(mutex_);
  if (const auto job = jobs_.find(resource_id); job != jobs_.end())
    job->second.confirmed_ms = is_confirmed ? std::optional(boot_ms()) : std::nullopt;
}

bool AgentProber::is_confirmed(const std::string& resource_id) {
  const std::lock_guard lock(mutex_);
  const auto job = jobs_.find(resource_id);
  return job != jobs_.end() && job->second.confirmed_ms;
}

// Collects finished probes and stops, launches the due ones, and publishes the results. Store errors are logged only at
// debug level, because other components report an outage.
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
  const auto awaited = read_awaited();
  guard.lock();
  if (has_taken_lock_) return;
  std::erase_if(started_, [&](const std::string& name) {
    return std::ranges::none_of(locks, [&](const auto& lock) { return lock.name == name && lock.is_of(shift_); });
  });
  running_ = std::ranges::count_if(jobs_, [](const auto& each) {
    return is_running(each.second.monitor.result) && each.second.monitor.is_in_time();
  });
  for (const model::Assignment& assignment : agents_)
    tend(assignment, locks, awaited.contains(assignment.resource_id) ? &awaited.at(assignment.resource_id) : nullptr);
  for (auto& [id, job] : jobs_) {
    if (!awaited.contains(id)) job.stuck_ms.reset();
    if (!job.stop.is_in_time()) job.stop.cancel.request_stop();
  }
  std::erase_if(jobs_, [&](const auto& each) {
    const auto& [id, job] = each;
    return !found_.by_resource.contains(id) && !job.has_calls() && !is_running(job.timeouts);
  });
  guard.unlock();
  publish();
  for (; !forgiven_.empty(); forgiven_.pop_back())
    must(record_forgiven_stop(site_, forgiven_.back(), runner::kConfirmedByRoot));
} catch (const Refusal& refusal) {
  log::debug(refusal.what());
}

void AgentProber::load() {
  const std::string boot = boot_of("/proc");
  published_ = must(model::read_agent_probes(site_.origin(), shift_.machine));
  found_ = {shift_.machine, boot};
  if (published_.boot != boot) return;
  for (const auto& [id, probe] : published_.by_resource)
    if (probe.may_run())
      found_.by_resource[id] = {
          .runs = probe.runs, .trouble = probe.trouble, .is_unknown = probe.is_unknown, .owes_stop = probe.owes_stop};
}

// Reloads the cluster's OCF resources periodically and after each new lock, so that a probe uses the properties with
// which the resource is about to start.
void AgentProber::read_agents(const std::vector<runner::Lock>& locks) {
  store::Revision newest = newest_lock_;
  for (const runner::Lock& lock : locks) newest = std::max(newest, lock.revision);
  if (newest == newest_lock_ && boot_ms() < agents_due_ms_) return;
  agents_ = must(model::read_possible_assignments(site_.context(), shift_.machine));
  std::erase_if(agents_, [](const model::Assignment& each) { return each.spec.type != "Generic Script"; });
  newest_lock_ = newest;
  agents_due_ms_ = boot_ms() + kBetweenAgentLists_ms;
  auto before = std::exchange(found_.by_resource, {});
  for (const model::Assignment& assignment : agents_)
    found_.by_resource[assignment.resource_id] = before[assignment.resource_id];
}

// Returns, by id, the resources whose failed probe here blocks a waiting start, so that a stop must settle their state.
// Omits a resource that was seen running: it may be in use, and must not be stopped.
std::map<std::string, model::TrackRecord> AgentProber::read_awaited() {
  std::map<std::string, model::TrackRecord> awaited;
  for (const model::Assignment& assignment : agents_) {
    const model::AgentProbe& probe = found_.by_resource[assignment.resource_id];
    if (probe.is_unknown && !probe.runs && must(model::has_waiting_start(site_.context(), assignment)))
      awaited[assignment.resource_id] = must(model::read_track_record(site_.context(), assignment));
  }
  return awaited;
}

// Copies a finished probe's `state` into the result to publish. An unknown state may also answer probe requests that
// came after the probe began, which is safe because it blocks the start.
void AgentProber::note_state(const Job& job, model::AgentProbe& probe, const runner::AgentState& state) {
  const bool stays_unknown = state.is_unknown && job.excusers.empty();
  probe = {.runs = state.runs.value_or(probe.runs),
           .trouble = state.trouble,
           .answers = stays_unknown ? job.asked : std::max(probe.answers, job.monitor.answers),
           .is_unknown = state.is_unknown && job.stopped_for != job.asked,
           .owes_stop = probe.owes_stop};
}

void AgentProber::note_stopped(Job& job, model::AgentProbe& probe, store::Revision question) {
  probe.owes_stop = false;
  if (question != job.asked) return;
  job.stopped_for = question;
  job.is_absent = job.lingers;
  probe.runs = probe.is_unknown = false;
}

// Records the results of a resource's finished probe and stop. An action that cannot be killed counts as failed from
// its timeout on.
void AgentProber::collect(Job& job, model::AgentProbe& probe) {
  if (has_result(job.monitor.result)) {
    auto [state, excusers] = job.monitor.result.get();
    if (state.owes_stop && !job.monitor.cancel.stop_requested()) probe.owes_stop = true;
    if (probe.owes_stop && job.lingers) distrust_absence(state);
    if (!job.monitor.cancel.stop_requested()) {
      job.excusers = excusers;
      // A failed probe leaves `is_absent` as it is. That is safe: its unknown state blocks the role until a probe or
      // stop succeeds.
      if (!state.is_unknown) job.is_absent = job.lingers && !state.runs.value_or(true);
      if (state.runs.has_value()) job.confirmed_ms.reset();
      note_state(job, probe, state);
      const bool is_settled = !probe.runs && probe.trouble.empty();
      job.monitor.due_ms = boot_ms() + (is_settled ? kBetweenAgentProbes_ms : kBetweenUnsettledProbes_ms);
    }
  } else if (job.monitor.result.valid() && !job.monitor.is_in_time()) {
    job.excusers.clear();
    job.monitor.answers = job.asked;
    job.monitor.cancel.request_stop();  // discard the hung probe's result, which would be too old to trust
    note_state(job, probe, {.trouble = "The action \"monitor\" of its agent hangs.", .is_unknown = job.lingers});
  }
  if (has_result(job.stop.result)) {
    const runner::Outcome outcome = job.stop.result.get();
    if (outcome.status == Error::None) return note_stopped(job, probe, job.stop.answers);
    log::warning("Resource \"" + job.assignment.name + "\" was not stopped. " + outcome.why);
    job.stop.due_ms = boot_ms() + kBetweenUnsettledProbes_ms;
  } else if (!job.stop.result.valid() || job.stop.is_in_time()) {
    return;
  }
  job.stop_hangs = boot_ms() >= job.stop.overdue_ms;
  if (!job.stuck_ms) job.stuck_ms = boot_ms();
}

// Returns whether a failed probe can be ignored because one of the resource's dependencies is known not to run here. An
// agent whose files are on the role's disk usually fails without that disk, but cannot be running either.
bool AgentProber::is_excused(const Job& job, const model::AgentProbe& probe) const {
  // A failed stop is ignored only on account of the probe error that triggered it, never a later one. This case arises
  // if the dependency's probe ends after the stop has begun.
  return std::ranges::any_of(probe.owes_stop ? job.excusers_of_stop : job.excusers, [&](const std::string& id) {
    const auto needed = jobs_.find(id);
    return needed != jobs_.end() && needed->second.is_absent;
  });
}

// Advances the probing of one resource: applies finished actions and root's stop confirmation. Then launches "stop" if
// a failed probe blocks a start elsewhere, or else "monitor" if it is due.
void AgentProber::tend(const model::Assignment& assignment, const std::vector<runner::Lock>& locks,
                       const model::TrackRecord* awaited) {
  Job& job = jobs_[assignment.resource_id];
  model::AgentProbe& probe = found_.by_resource[assignment.resource_id];
  job.assignment = assignment;
  bool is_held_elsewhere = false, is_held_here = false, stays = false;
  for (const runner::Lock& lock : locks) {
    const bool is_own = same_folded(lock.machine, shift_.machine), is_its = lock.resource_id == assignment.resource_id;
    if (is_its) job.asked = std::max(job.asked, lock.revision);
    is_held_elsewhere = is_held_elsewhere || (is_its && !is_own);
    is_held_here = is_held_here || (is_own && (is_its || lock.name == job.lock));
    stays = stays || (is_its && awaited != nullptr && same_folded(lock.machine, awaited->last_machine));
  }
  collect(job, probe);
  const bool has_owed = probe.owes_stop;
  if (is_excused(job, probe)) probe.is_unknown = probe.owes_stop = false;
  if (probe.may_run() && take_stop_confirmation(files_, assignment.resource_id) && !probe.trouble.empty()) {
    job.confirmed_ms = boot_ms();
    log::warning("Resource \"" + assignment.name + "\" counts as stopped. " + runner::kConfirmedByRoot);
    if (probe.owes_stop) forgiven_.push_back(assignment);
  }
  if (job.confirmed_ms && boot_ms() - *job.confirmed_ms < kConfirmationLasts_ms) note_stopped(job, probe, job.asked);
  if (has_owed && !probe.owes_stop && !is_held_here) processes_.forget_stop(job.lock);
  const bool needs_stop = awaited != nullptr && is_held_elsewhere && !is_held_here && probe.is_unknown && !probe.runs &&
                          !probe.is_refused && probe.answers == job.asked;
  // Detect properties that changed since the stop first failed. That failure still blocks the start, but a corrected
  // typo must not get this machine fenced.
  const bool is_corrected = !job.first_stopped_lock.empty() && job.first_stopped_lock != job.lock;
  if (!needs_stop || stays || !((awaited->has_started && !is_corrected) || job.stop_hangs)) job.stuck_ms.reset();
  if (job.monitor.is_in_time() || job.stop.is_in_time()) return;
  if (!needs_stop || job.stop.result.valid() || boot_ms() < job.stop.due_ms) return probe_if_due(job, probe, locks);
  if (!std::exchange(probe.owes_stop, true)) {
    job.excusers_of_stop = job.excusers;
    job.awaits_first_stop = true;
  }
  // Launch the stop only once etcd records it as begun (`owes_stop`), so that a restarted runner knows it is
  // unconfirmed.
  if (published_.machine.empty() || !published_.by_resource[assignment.resource_id].owes_stop) return;
  job.stop.due_ms = boot_ms() + kBetweenUnsettledProbes_ms;
  if (const auto grant = grant_for(job, probe)) launch_stop(job, *grant);
}

void AgentProber::probe_if_due(Job& job, model::AgentProbe& probe, const std::vector<runner::Lock>& locks) {
  if (job.monitor.result.valid()) return;
  const bool is_asked = job.asked != probe.answers;
  if (is_asked ? running_ >= kMostProbes : boot_ms() < job.monitor.due_ms || running_ >= kMostRoutineProbes) return;
  job.monitor.due_ms = boot_ms() + kBetweenUnsettledProbes_ms;
  const auto grant = grant_for(job, probe);
  if (!grant) return;
  if (job.assignment.lacks_timeouts && !is_running(job.timeouts))
    job.timeouts = std::async(std::launch::async, store_advised_timeouts, site_.context(), job.assignment, *grant);
  const auto is_own = [&](const runner::Lock& lock) {
    return same_folded(lock.machine, shift_.machine) &&
           (lock.name == grant->lock || lock.resource_id == job.assignment.resource_id);
  };
  if (std::ranges::none_of(locks, is_own)) return launch_monitor(job, *grant);
  const auto is_started = [&](const runner::Lock& lock) { return is_own(lock) && started_.contains(lock.name); };
  if (!probe.may_run() || std::ranges::any_of(locks, is_started)) probe = {};
  probe.answers = job.asked;
}

// Returns the allowlist's permission to run the job's agent. On a refusal, marks the probe request as answered without
// running a probe; the Inspector reports the refusal.
std::optional<runner::Grant> AgentProber::grant_for(Job& job, model::AgentProbe& probe) {
  const runner::Verdict verdict = permissions_->judge(job.assignment, {}, [](const runner::Grant&) { return false; });
  if (const auto* const grant = std::get_if<runner::Grant>(&verdict)) return *grant;
  const auto& refusal = std::get<runner::Outcome>(verdict);
  job.is_absent = false;
  probe.trouble = probe.may_run() ? refusal.why : "";
  probe.answers = job.asked;
  probe.is_refused = refusal.status == Error::AccessDenied;
  return std::nullopt;
}

void AgentProber::launch_monitor(Job& job, const runner::Grant& grant) {
  const Millis timeout_ms = probe_timeout_of(job.assignment);
  job.lock = grant.lock;
  job.lingers = grant.lingers;
  job.monitor = {
      .answers = job.asked, .due_ms = job.monitor.due_ms, .overdue_ms = boot_ms() + timeout_ms + kToKillAgent_ms};
  const auto monitor = [this, grant, timeout_ms, assignment = job.assignment](const std::stop_token& token) {
    Monitored found{processes_.probe(grant, timeout_ms, token)};
    if (!found.state.is_unknown || found.state.has_timed_out) return found;
    if (const auto needed = model::read_needed_resources(site_.context(), assignment)) found.excusers = *needed;
    return found;
  };
  job.monitor.result = std::async(std::launch::async, monitor, job.monitor.cancel.get_token());
  ++running_;
}

void AgentProber::launch_stop(Job& job, runner::Grant grant) {
  log::warning("Stopping resource \"" + job.assignment.name +
               "\", because its probe fails and another node waits to start it.");
  const runner::Timing timing{.pending_ms = job.assignment.deadlock_ms};
  if (job.awaits_first_stop) job.first_stopped_lock = grant.lock;
  std::get<runner::ScriptGrant>(grant.what).owes_stop = !std::exchange(job.awaits_first_stop, false);
  job.lock = grant.lock;
  job.stop = {.answers = job.asked, .overdue_ms = boot_ms() + timing.pending_ms};
  const auto stop = [this, grant, timing](const std::stop_token& token) {
    runner::Outcome outcome;
    const runner::Outcome driven =
        runner::processes::outcome_of([&] { outcome = processes_.drive(grant, {}, timing)->stop(token); });
    return driven.status == Error::None ? outcome : driven;
  };
  job.stop.result = std::async(std::launch::async, stop, job.stop.cancel.get_token());
}

void AgentProber::publish() {
  if (found_ == published_) return;
  for (const model::Assignment& assignment : agents_)
    if (found_.by_resource[assignment.resource_id].runs && !published_.by_resource[assignment.resource_id].runs)
      log::warning("Resource \"" + assignment.name + "\" is running on this machine outside the cluster's control.");
  published_.machine.clear();  // if the write below fails, its effect is unknown, so force another
  const std::string key = model::keys::agent_probes(shift_.machine);
  const auto stored = must(site_.origin().range({.key = key, .keys_only = true})).kvs;
  const store::Guard is_not_late{.key = key, .number = stored.empty() ? 0 : stored.front().mod_rev};
  const store::Put put{key, model::encode_agent_probes(found_)};
  if (must(site_.origin().txn({.guards = {runner::takes_orders_guard(shift_), is_not_late}, .then = {put}})).succeeded)
    published_ = found_;
}

}  // namespace clus::node

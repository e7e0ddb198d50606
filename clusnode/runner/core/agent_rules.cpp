#include "runner/core/agent_rules.hpp"

#include <utility>

namespace clus::runner {
namespace {

using Finding = Agent::Finding;
using Limit = Agent::Limit;

bool fails(const Outcome& outcome) { return outcome.status != Error::None; }

}  // namespace

// A stop that has counted is not repeated for the lock that it has left behind: the resource's providers may have
// stopped since, and the agent may need them. A standby believes only a stop that it has waited for.
Outcome AgentRules::take_over(bool is_leftover) {
  if (has_taken_over_) return {};
  const bool was_owed = agent_.owes_stop();
  const Agent::Inherited inherited = agent_.await_earlier_action();
  if (fails(inherited.failure)) return inherited.failure;
  has_taken_over_ = true;
  is_start_cut_ = inherited.is_start_cut;
  if (inherited.has_stopped && (is_leftover || was_owed)) needs_stop_ = false;
  return {};
}

// A start that succeeds settles an owed stop: all parts run again, so the next stop is the first of this run.
Outcome AgentRules::start() {
  if (Outcome taken = take_over(false); fails(taken)) return taken;
  const bool may_have_run = was_found_ || agent_.owes_stop();
  needs_stop_ = may_have_run;
  if (Outcome ended = agent_.end_processes(Limit::OfCall); fails(ended)) return ended;
  const auto [finding, failure] = agent_.monitor(Limit::OfCall);
  if (finding == Finding::Unfit || finding == Finding::NoAnswer) return failure;
  needs_stop_ = true;
  if (finding != Finding::NotRunning)  // the lock stays here, so this stop has nothing to prove, and settles no other
    if (Outcome stopped = run_stop(!agent_.owes_stop()); fails(stopped)) return stopped;
  const auto [outcome, has_exited] = agent_.start();
  is_start_cut_ = !has_exited;
  has_never_run_ = fails(outcome) && has_exited && finding == Finding::NotRunning && !may_have_run;
  return fails(outcome) ? outcome : agent_.forget_owed_stop(false);
}

Outcome AgentRules::stop() {
  if (Outcome taken = take_over(false); fails(taken)) return taken;
  if (needs_stop_) {
    if (Outcome stopped = agent_.owes_stop() ? stop_again() : stop_first(); fails(stopped)) return stopped;
    needs_stop_ = false;
  }
  return agent_.end_processes(Limit::OfCall);
}

// A "mount" that was killed can be blocked in the kernel, and still take effect after a stop that has found nothing.
Outcome AgentRules::stop_first() {
  const Outcome settled = is_start_cut_ ? agent_.await_killed_action() : Outcome{};
  return fails(settled) ? settled : run_stop(true);
}

// Exception 1: a repeated stop counts if the agent reports "running" directly before it.
//
// Many agents begin "stop" by asking their own "monitor", and exit with 0 unless it reports "running". So that answer
// is needed, and an earlier one does not do, because a server can end between two stops. All processes of the resource
// have exited before the question, so neither they nor an earlier stop can change the answer. This stop therefore begins
// as a first one does. Only something that ends by itself outside these processes can mislead it, as it would a first one.
//
// A stop that cannot count is run all the same: it may unmount a disk before the machine loses power.
Outcome AgentRules::stop_again() {
  if (Outcome ended = agent_.end_processes(Limit::OfCall); fails(ended)) return ended;
  const bool counts = agent_.monitor(Limit::OfCall).finding == Finding::Running;
  if (Outcome stopped = run_stop(counts); fails(stopped) || counts) return stopped;
  return {failure_.status, failure_.why + " A later stop has exited with 0. That proves nothing, because the agent " +
                               "had not reported the resource as running, and may have skipped a part."};
}

Outcome AgentRules::run_stop(bool counts) {
  Outcome stopped = agent_.stop(Limit::OfCall, counts);
  if (fails(stopped)) failure_ = stopped;
  return stopped;
}

// Exception 2: the failed stop of a resource that this runner could not start is forgiven, if it is "not running".
//
// An agent whose parameters are wrong fails to stop what it has never started, and a typo must not cost a machine.
// Nothing ran here before that start, so only a start that failed halfway can have left something. The manual states
// that limit.
Outcome AgentRules::terminate() {
  if (!lingers_) {
    if (std::exchange(needs_stop_, false)) agent_.stop(Limit::Brief, true);
    return agent_.end_processes(Limit::OfCall);
  }
  const bool has_never_run = std::exchange(has_never_run_, false);
  if (accepts_confirmation()) return {.why = kConfirmedByRoot};
  if (Outcome taken = take_over(true); fails(taken)) return taken;
  const bool is_first = !agent_.owes_stop();
  Outcome outcome = stop();
  if (fails(outcome) && is_first && agent_.owes_stop()) outcome = stop();  // the processes may have been in its way
  if (!fails(outcome)) return outcome;
  if (accepts_confirmation()) return {.why = kConfirmedByRoot};
  if (!has_never_run || !accepts_absence(false)) return outcome;
  return {.why = "Its start had failed, and its agent reports \"not running\". " + failure_.why};
}

bool AgentRules::accepts_confirmation() { return is_confirmed_.exchange(false) && accepts_absence(true); }

// The processes go first: a blocked umount has left the mount table, and may still write.
bool AgentRules::accepts_absence(bool is_confirmed) {
  if (fails(agent_.end_processes(Limit::Brief))) return false;
  const Finding finding = agent_.monitor(Limit::Brief).finding;
  const bool is_absent = is_confirmed ? finding != Finding::Running : finding == Finding::NotRunning;
  if (is_absent && !fails(agent_.forget_owed_stop(true))) needs_stop_ = false;
  return !fails(agent_.end_processes(Limit::Brief)) && !needs_stop_;
}

}  // namespace clus::runner

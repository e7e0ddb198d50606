#include "runner/processes/script.hpp"

#include <algorithm>
#include <utility>

#include "base/text.hpp"
#include "runner/core/agent_rules.hpp"
#include "runner/processes/enclosure.hpp"
#include "runner/processes/ocf.hpp"

namespace clus::runner::processes {
namespace {

// Timeout of the last "monitor", which decides whether a failed stop may count as successful. It runs even after the
// termination has timed out.
constexpr Millis kLastProbe_ms = 10'000;
constexpr Millis kToExit_ms = 2'000;  // how long killed processes get to exit

// The time that remains of a driver call's timeout.
class TimeLeft {
 public:
  explicit TimeLeft(Millis timeout_ms) : end_(Steady::now() + std::chrono::milliseconds(timeout_ms)) {}
  Millis ms() const {
    return std::max<Millis>(std::chrono::ceil<std::chrono::milliseconds>(end_ - Steady::now()).count(), 1);
  }

 private:
  using Steady = std::chrono::steady_clock;
  Steady::time_point end_;
};

class ScriptDriver final : public Driver, private Agent {
 public:
  ScriptDriver(const Grant& grant, const Timing& timing, const ScriptGround& ground, bool keeps_notes)
      : grant_(std::get<ScriptGrant>(grant.what)),
        lock_(grant.lock),
        lingers_(grant.lingers),
        is_new_(grant.is_new),
        timing_(timing),
        grace_ms_(ground.grace_ms),
        output_(ground.logs, lock_) {
    if (!keeps_notes) return;
    notes_ = ground.notes_of(lock_, grant_.resource_id);
    // Copy an unconfirmed stop from the cluster's state to the local notes, unless they show that it succeeded after
    // its runner had ended. owes_stop() is read first, because that stop may still be running.
    if (grant_.owes_stop && !notes_->owes_stop() && !notes_->are_stops_settled()) notes_->set_owes_stop(true);
    if (grant_.was_found && notes_->state() == AgentNotes::State::Stopped)
      notes_->set_state(AgentNotes::State::Running);
  }

  Outcome start(std::stop_token token) override { return rules_for(timing_.pending_ms, token).start(); }
  Outcome stop(std::stop_token token) override { return rules_for(timing_.pending_ms, token).stop(); }
  Outcome terminate(std::stop_token token) override { return rules_for(timing_.deadlock_ms, token).terminate(); }

  Outcome check(Check check, std::stop_token token) override {
    return outcome_of([&] {
      const bool is_thorough = check != Check::LooksAlive;
      const Millis interval_ms = is_thorough ? timing_.is_alive_ms : timing_.looks_alive_ms;
      const ocf::Action monitor{"monitor", timing_.deadlock_ms, std::max<Millis>(interval_ms, 1), is_thorough};
      const Ending ending = run_monitor(monitor, token);
      if (ending.by_signal || (ending.number != ocf::kSuccess && ending.number != ocf::kDegraded))
        throw failure(monitor, ending);
    });
  }

  void confirm_stopped() override { rules_.confirm_stopped(); }
  bool is_blocked() override { return timed_out_ && Enclosure::is_session_blocked(*timed_out_); }

  AgentState find_state(Millis timeout_ms, const std::stop_token& token) {
    const Monitored found = probe(timeout_ms, Patience(timeout_ms, token).token());
    const Error status = found.failure.status;
    AgentState state{.trouble = found.failure.why, .has_timed_out = status == Error::Timeout};
    if (status == Error::None) state.runs = lingers_ && found.finding == Finding::Running;
    const bool cannot_be_called = status == Error::FileNotFound || status == Error::InvalidParameter;
    state.is_unknown = lingers_ && !state.runs && found.finding != Finding::Unfit && !cannot_be_called;
    return state;
  }

 private:
  AgentRules& rules_for(Millis timeout_ms, const std::stop_token& token) {
    left_ = TimeLeft(timeout_ms);
    token_ = token;
    return rules_;
  }

  Monitored monitor(Limit limit) override {
    if (limit == Limit::OfCall) return probe(left_.ms(), token_);
    return probe(kLastProbe_ms, Patience(kLastProbe_ms, {}).token());
  }

  Started start() override {
    Started started;
    started.outcome = outcome_of([&] {
      if (lingers_ && enclosure_ && enclosure_->has_namespaces()) throw ControlGroup::unavailable();
      const ocf::Action action{"start", left_.ms()};
      output_.note(action.name);
      const Ending ending = run(action, token_, notes_ ? notes_->recording_of_start() : Recording{});
      started.has_exited = !ending.by_signal;
      if (ending.by_signal || ending.number != ocf::kSuccess) throw failure(action, ending);
    });
    return started;
  }

  Outcome stop(Limit limit, bool counts) override {
    if (limit == Limit::OfCall) return run_stop(left_.ms(), token_, counts);
    return run_stop(std::min(grace_ms_, left_.ms()), Patience(grace_ms_, token_).token(), counts);
  }

  Outcome end_processes(Limit limit) override {
    return outcome_of([&] { limit == Limit::OfCall ? clear(token_) : clear(Patience(kToExit_ms, {}).token()); });
  }

  Outcome await_killed_action() override {
    return outcome_of([&] {
      if (timed_out_) Enclosure::await_session(*timed_out_, token_);
      if (!enclosure_ && notes_) notes_->end_cut_start(token_);
    });
  }

  Inherited await_earlier_action() override {
    if (!notes_) return {};
    while (notes_->has_running_action())
      if (!rest(20, token_))
        return {.failure = {Error::Timeout, "An action that the previous runner began has not ended yet."}};
    const AgentNotes::State state = notes_->state();
    return {.is_start_cut = state == AgentNotes::State::Starting,
            .has_stopped = state == AgentNotes::State::Stopped && !notes_->owes_stop()};
  }

  bool owes_stop() const override { return notes_ && notes_->owes_stop(); }

  Outcome forget_owed_stop(bool has_stopped) override {
    return outcome_of([&] {
      if (notes_ && has_stopped) notes_->set_state(AgentNotes::State::Stopped);
      if (notes_) notes_->set_owes_stop(false);
    });
  }

  Monitored probe(Millis timeout_ms, const std::stop_token& token) {
    Monitored found;
    found.failure = outcome_of([&] {
      enclose(token);
      const ocf::Action action{"monitor", timeout_ms};
      const Ending ending = run_monitor(action, token);
      found.finding = finding_in(ending);
      if (found.finding == Finding::Error || found.finding == Finding::Unfit) throw failure(action, ending);
    });
    return found;
  }

  static Finding finding_in(const Ending& ending) {
    if (ending.by_signal) return Finding::Error;
    if (ending.number == ocf::kNotRunning) return Finding::NotRunning;
    if (ocf::is_active(ending.number)) return Finding::Running;
    return ocf::meaning_of(ending.number).is_unfit ? Finding::Unfit : Finding::Error;
  }

  Outcome run_stop(Millis timeout_ms, const std::stop_token& token, bool counts) {
    return outcome_of([&] {
      enclose(token);
      const ocf::Action action{"stop", timeout_ms};
      output_.note(action.name);
      const Ending ending = run(action, token, notes_ ? notes_->recording_of_stop(counts) : Recording{});
      if (ending.by_signal || ending.number != ocf::kSuccess) throw failure(action, ending);
    });
  }

  // Ensures that the agent's actions have a cgroup or PID namespace to run in, reusing an earlier runner's cgroup. A
  // cgroup lets the agent see the machine's processes, as agents expect, but is safe only if the resource requires
  // fencing. The processes outlast the runner only if the note files record where they are. Without cgroups, such a
  // resource never starts, but a copy that was started by hand must still be found and stopped.
  void enclose(const std::stop_token& token) {
    if (enclosure_ && enclosure_->is_open()) return;
    if (auto earlier = !enclosure_ && notes_ ? notes_->find_control_group() : nullptr) {
      enclosure_.emplace(output_, std::move(earlier), true).open(token);
      return;
    }
    clear(token);
    enclosure_.emplace(output_, lingers_ ? ControlGroup::make() : nullptr, notes_.has_value()).open(token);
    try {
      if (notes_) notes_->note_processes(enclosure_->trace());
    } catch (const Failure&) {
      enclosure_->kill();  // so that no action runs where the next runner cannot find it
      throw;
    }
  }

  void clear(const std::stop_token& token) {
    if (enclosure_)
      enclosure_->kill_and_await(token);
    else if (notes_)
      notes_->end_processes(token);
  }

  Ending run_monitor(const ocf::Action& action, const std::stop_token& token) {
    return run(action, token, notes_ ? notes_->recording_of_check() : Recording{});
  }

  Ending run(const ocf::Action& action, const std::stop_token& token, const Recording& recording) {
    if (!enclosure_) throw Failure(kServiceNotActive, "The OCF resource agent was not started.");
    output_.forget();
    Command command = ocf::prepare(grant_, lock_, action);
    // A "monitor" gets no time to finish once the runner has ended: nobody needs its result, and it must not overlap
    // the next runner's stop.
    const bool is_check = std::string_view(action.name) == "monitor";
    if (recording.file) command = recorded(std::move(command), recording, is_check ? 0 : action.timeout_ms);
    const auto child = enclosure_->start(std::move(command), token);
    if (const auto ending = enclosure_->await(*child, token)) return *ending;
    enclosure_->kill_session(*child);
    timed_out_ = child;
    const std::string event = title(action) + " timed out";
    output_.note(event);
    throw Failure(Error::Timeout, event + ". " + output_.whereabouts());
  }

  std::string title(const ocf::Action& action) const { return '"' + printable(grant_.path) + ' ' + action.name + '"'; }

  Failure failure(const ocf::Action& action, const Ending& ending) {
    const ocf::Meaning meaning = ocf::meaning_of(ending.number);
    std::string why = title(action) + ' ' + ending.text();
    if (!ending.by_signal) why += std::string(" (") + meaning.words + ')';
    output_.note(why);
    std::string words = output_.last_line(ocf::kReasonPrefix);
    if (words.empty()) words = output_.last_line();
    why += words.empty() ? ". " : ". It says \"" + words + "\". ";
    return {ending.by_signal ? kProcessAborted : meaning.error, why + output_.whereabouts()};
  }

  const ScriptGrant grant_;
  const std::string lock_;
  const bool lingers_, is_new_;
  const Timing& timing_;
  const Millis grace_ms_;
  std::optional<AgentNotes> notes_;
  AgentRules rules_{*this, lingers_, grant_.was_found, is_new_};
  TimeLeft left_{0};
  std::stop_token token_;
  Output output_;
  std::optional<Enclosure> enclosure_;
  std::shared_ptr<Enclosure::Child> timed_out_;  // the last action that was killed after a timeout
};

}  // namespace

std::unique_ptr<Driver> drive_script(const Grant& grant, const Timing& timing, const ScriptGround& ground) {
  return std::make_unique<ScriptDriver>(grant, timing, ground, grant.lingers);
}

AgentState probe_script(const Grant& grant, Millis timeout_ms, const ScriptGround& ground,
                        const std::stop_token& token) {
  AgentState state = ScriptDriver(grant, kDefaultTiming, ground, false).find_state(timeout_ms, token);
  if (!grant.lingers) return state;
  const AgentNotes notes = ground.notes_of(grant.lock, std::get<ScriptGrant>(grant.what).resource_id);
  state.owes_stop = notes.owes_stop();
  // Create the note files now, because a standby node runs "stop" after a failed probe, perhaps with a full /run.
  outcome_of([&] { notes.reserve(); });
  return state;
}

}  // namespace clus::runner::processes

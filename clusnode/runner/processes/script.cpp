#include "runner/processes/script.hpp"

#include <algorithm>
#include <atomic>
#include <utility>

#include "base/text.hpp"
#include "runner/processes/enclosure.hpp"
#include "runner/processes/ocf.hpp"

namespace clus::runner::processes {
namespace {

constexpr Millis kLastProbe_ms = 10'000;  // also after the timeout of a termination
constexpr Millis kToExit_ms = 2'000;      // for processes that were killed

// What is left of the timeout of a call.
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

class ScriptDriver final : public Driver {
 public:
  ScriptDriver(const Grant& grant, const Timing& timing, Logs& logs, Millis grace_ms)
      : grant_(std::get<ScriptGrant>(grant.what)),
        lock_(grant.lock),
        lingers_(grant.lingers),
        timing_(timing),
        grace_ms_(grace_ms),
        output_(logs, lock_) {}

  Outcome start(std::stop_token token) override {
    needs_stop_ = grant_.was_found;
    return outcome_of([&] {
      const TimeLeft left(timing_.pending_ms);
      enclose(token);
      const ocf::Action probe{"monitor", left.ms()};
      const Ending found = run(probe, token);
      if (!found.by_signal && ocf::meaning_of(found.number).is_unfit) throw failure(probe, found);
      needs_stop_ = true;
      const bool was_absent = !found.by_signal && found.number == ocf::kNotRunning;
      if (!was_absent) perform({"stop", left.ms()}, token);
      const ocf::Action start{"start", left.ms()};
      output_.note(start.name);
      const Ending ending = run(start, token);
      if (!ending.by_signal && ending.number == ocf::kSuccess) return;
      has_never_run_ = was_absent && !grant_.was_found && !ending.by_signal;
      throw failure(start, ending);
    });
  }

  Outcome check(Check check, std::stop_token token) override {
    return outcome_of([&] {
      const bool is_thorough = check != Check::LooksAlive;
      const Millis interval_ms = is_thorough ? timing_.is_alive_ms : timing_.looks_alive_ms;
      const ocf::Action monitor{"monitor", timing_.deadlock_ms, std::max<Millis>(interval_ms, 1), is_thorough};
      const Ending ending = run(monitor, token);
      if (ending.by_signal || (ending.number != ocf::kSuccess && ending.number != ocf::kDegraded))
        throw failure(monitor, ending);
    });
  }

  Outcome stop(std::stop_token token) override {
    return outcome_of([&] {
      enclose(token);
      perform({"stop", timing_.pending_ms}, token);
      needs_stop_ = false;
      clear(token);
    });
  }

  // An agent whose parameters are wrong often fails to stop what it has never started. In any other case "not
  // running" proves nothing after a failed stop: agents also say that when only a part has stopped.
  Outcome terminate(std::stop_token token) override {
    const bool has_never_run = std::exchange(has_never_run_, false);
    if (accepts_confirmation()) return {.why = kConfirmedByRoot};
    Outcome outcome = outcome_of([&] { stop_by_force(token); });
    if (outcome.status == Error::None || !lingers_) return outcome;
    if (accepts_confirmation()) return {.why = kConfirmedByRoot};
    if (!has_never_run || !has_ended(false)) return outcome;
    return {.why = "Its start had failed, and its agent reports \"not running\". " + outcome.why};
  }

  void confirm_stopped() override { is_confirmed_ = true; }
  bool is_blocked() override { return timed_out_ && Enclosure::is_group_blocked(*timed_out_); }

  AgentState find_state(Millis timeout_ms, const std::stop_token& token) {
    AgentState state;
    bool is_unfit = false;
    const Outcome outcome = outcome_of([&] {
      const Patience patience(timeout_ms, token);
      enclose(patience.token());
      const ocf::Action probe{"monitor", timeout_ms};
      const Ending found = run(probe, patience.token());
      is_unfit = !found.by_signal && ocf::meaning_of(found.number).is_unfit;
      if (found.by_signal || (found.number != ocf::kNotRunning && !ocf::is_active(found.number)))
        throw failure(probe, found);
      state.runs = lingers_ && ocf::is_active(found.number);
    });
    const bool cannot_be_called = outcome.status == Error::FileNotFound || outcome.status == Error::InvalidParameter;
    state.trouble = outcome.why;
    state.is_unknown = lingers_ && !state.runs && !is_unfit && !cannot_be_called;
    state.has_timed_out = outcome.status == Error::Timeout;
    return state;
  }

 private:
  void stop_by_force(const std::stop_token& token) {
    const TimeLeft left(timing_.deadlock_ms);
    const bool has_processes = enclosure_ && enclosure_->is_open();
    if (has_processes || !lingers_)
      try_stop({"stop", std::min(grace_ms_, left.ms())}, Patience(grace_ms_, token).token());
    clear(token);
    if (!lingers_) return;

    // The processes may have been in its way. Now it keeps none alive, and so it may take its time.
    const Outcome outcome = try_stop({"stop", left.ms()}, token);
    clear(token);
    if (outcome.status != Error::None) throw Failure(outcome.status, outcome.why);
  }

  bool accepts_confirmation() { return is_confirmed_.exchange(false) && has_ended(true); }

  // The processes go first: a blocked umount has left the mount table, and may still write.
  bool has_ended(bool is_confirmed) {
    const auto has_no_processes = [this] {
      return outcome_of([this] { clear(Patience(kToExit_ms, {}).token()); }).status == Error::None;
    };
    if (!has_no_processes()) return false;
    if (!find_state(kLastProbe_ms, {}).runs.value_or(!is_confirmed)) needs_stop_ = false;
    return has_no_processes() && !needs_stop_;
  }

  Outcome try_stop(const ocf::Action& action, const std::stop_token& token) {
    if (!needs_stop_) return {};
    return outcome_of([&] {
      enclose(token);
      perform(action, token);
      needs_stop_ = false;
    });
  }

  // Agents expect to see the processes of the machine. Only a lock that lingers can do without a PID namespace.
  void enclose(const std::stop_token& token) {
    if (enclosure_ && enclosure_->is_open()) return;
    clear(token);
    enclosure_.emplace(output_, lingers_ ? ControlGroup::make() : nullptr).open(token);
  }

  void clear(const std::stop_token& token) {
    if (enclosure_) enclosure_->kill_and_await(token);
  }

  Ending run(const ocf::Action& action, const std::stop_token& token) {
    if (!enclosure_) throw Failure(kServiceNotActive, "The OCF resource agent was not started.");
    output_.forget();
    const auto child = enclosure_->start(ocf::prepare(grant_, lock_, action), token);
    if (const auto ending = enclosure_->await(*child, token)) return *ending;
    enclosure_->kill_group(*child);
    timed_out_ = child;
    const std::string event = title(action) + " timed out";
    output_.note(event);
    throw Failure(Error::Timeout, event + ". " + output_.whereabouts());
  }

  void perform(const ocf::Action& action, const std::stop_token& token) {
    output_.note(action.name);
    const Ending ending = run(action, token);
    if (ending.by_signal || ending.number != ocf::kSuccess) throw failure(action, ending);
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
  const bool lingers_;
  const Timing& timing_;
  const Millis grace_ms_;
  bool needs_stop_ = true;      // without a start, an earlier runner may have left something
  bool has_never_run_ = false;  // nothing ran before the start, which has just exited with an error
  std::atomic<bool> is_confirmed_{false};
  Output output_;
  std::optional<Enclosure> enclosure_;
  std::shared_ptr<Enclosure::Child> timed_out_;  // the last action that was killed
};

}  // namespace

std::unique_ptr<Driver> drive_script(const Grant& grant, const Timing& timing, Logs& logs, Millis grace_ms) {
  return std::make_unique<ScriptDriver>(grant, timing, logs, grace_ms);
}

AgentState probe_script(const Grant& grant, Logs& logs, Millis timeout_ms, const std::stop_token& token) {
  return ScriptDriver(grant, kDefaultTiming, logs, 0).find_state(timeout_ms, token);
}

}  // namespace clus::runner::processes

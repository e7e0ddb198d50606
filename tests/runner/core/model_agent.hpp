#pragma once
// An agent with two parts, a mount and a server. Its "monitor" sees only the server, and its "stop" exits with 0 at once
// if that is not running. Choices decides at each step whether something goes wrong.
#include <cstddef>
#include <deque>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "runner/core/agent_rules.hpp"

namespace clus::runner::test {

// Enumerates all histories with a limited number of faults. A history is played again up to its last open choice.
class Choices {
 public:
  explicit Choices(int most_faults) : most_faults_(most_faults) {}

  // Returns 0 for no fault, or the position of one, from 1.
  std::size_t fault(const char* where, std::initializer_list<const char*> faults) {
    if (faults_ == most_faults_) return 0;
    if (at_ == made_.size()) made_.push_back({0, faults.size()});
    const std::size_t chosen = made_[at_++].chosen;
    if (chosen == 0) return 0;
    ++faults_;
    const std::string_view fault = std::data(faults)[chosen - 1];
    has_harm_ = has_harm_ || !(fault.starts_with("the runner") || fault.starts_with("the operator"));
    story_ += std::string(where) + ": " + std::string(fault) + ". ";
    return chosen;
  }

  // Returns false after the last history.
  bool next() {
    while (!made_.empty() && made_.back().chosen == made_.back().last) made_.pop_back();
    if (made_.empty()) return false;
    ++made_.back().chosen;
    at_ = 0;
    faults_ = 0;
    story_.clear();
    has_harm_ = false;
    return true;
  }

  const std::string& story() const { return story_; }

  // Returns whether the agent, its server or its disk has had a fault. The others are the runner's and the operator's.
  bool has_harm() const { return has_harm_; }

 private:
  struct Choice {
    std::size_t chosen, last;
  };

  const int most_faults_;
  std::vector<Choice> made_;
  std::size_t at_ = 0;
  int faults_ = 0;
  bool has_harm_ = false;
  std::string story_;
};

// The limits of docs/operations/fencing.md.
inline constexpr char kFirstStopIsBelieved[] = "A first stop that exits with 0 is believed";
inline constexpr char kFailedStartIsForgiven[] = "A first start that fails halfway is trusted";
inline constexpr char kServerEndsAfterProbe[] = "A server outside the agent's processes ends directly after its probe";

struct RunnerEnds {};  // is thrown

struct AgentTraits {
  bool is_server_outside = false;  // not among the agent's processes, like one that it starts with systemctl
  bool dies_with_runner = false;   // as up to 0.7.0
  bool is_new = false;             // the resource has never started on any machine
};

class ModelAgent final : public Agent {
 public:
  ModelAgent(Choices& choices, AgentTraits traits) : choices_(choices), traits_(traits) {}

  Monitored monitor(Limit) override {
    pass_time("before monitor");
    has_just_reported_running_ = false;
    const std::size_t fault = choices_.fault("monitor", {"fails", "times out", "the runner ends"});
    if (fault == 1) return {Finding::Error, failure()};
    if (fault == 2) return {Finding::NoAnswer, timeout()};
    if (fault == 3) end_runner();
    has_just_reported_running_ = serves_;
    return {serves_ ? Finding::Running : Finding::NotRunning};
  }

  Started start() override {
    stops_ = 0;
    is_start_cut_ = true;
    has_stopped_ = false;
    const Outcome outcome =
        run({{"mount", [this] { is_mounted_ = true; }}, {"start of the server", [this] { serves_ = true; }}},
            [this](bool) { is_start_cut_ = false; });
    has_start_failed_ = outcome == failure();
    return {outcome, outcome != timeout()};
  }

  Outcome stop(Limit, bool counts) override {
    pass_time("before stop");
    if (choices_.fault("before stop", {"the runner ends"}) != 0) end_runner();
    const bool follows_probe = std::exchange(has_just_reported_running_, false);
    ++stops_;
    owes_stop_ = true;
    has_stopped_ = is_start_cut_ = false;
    const auto skip_unless_serving = [this, follows_probe] {
      if (serves_) return;
      steps_.clear();
      if (is_mounted_ && stops_ == 1) limit_ = kFirstStopIsBelieved;
      if (is_mounted_ && stops_ > 1 && follows_probe && traits_.is_server_outside) limit_ = kServerEndsAfterProbe;
    };
    return run({{"begin of stop", skip_unless_serving, false},
                {"stop of the server", [this] { serves_ = false; }},
                {"umount", [this] { is_mounted_ = false; }}},
               [this, counts](bool has_succeeded) {
                 has_stopped_ = counts && has_succeeded;
                 owes_stop_ = !has_stopped_;
               });
  }

  Inherited await_earlier_action() override {
    if (has_running_action()) continue_action();
    return {.is_start_cut = is_start_cut_, .has_stopped = has_stopped_};
  }

  Outcome end_processes(Limit) override {
    kill_processes();
    if (choices_.fault("after a kill", {"the runner ends"}) != 0) end_runner();
    return await_killed_action();
  }

  Outcome await_killed_action() override { return blocked_.empty() ? Outcome{} : timeout(); }
  bool owes_stop() const override { return owes_stop_; }

  Outcome forget_owed_stop(bool has_stopped) override {
    if (choices_.fault("note", {"the runner ends"}) != 0) end_runner();
    owes_stop_ = false;
    has_stopped_ = has_stopped;
    if (has_stopped && has_start_failed_) limit_ = kFailedStartIsForgiven;
    return {};
  }

  bool is_new() const { return traits_.is_new; }
  bool has_running_action() const { return static_cast<bool>(on_exit_); }
  void cancel_next_action(bool cancels) { is_cancelled_ = cancels; }

  void pass_time(const char* when) {
    if (serves_ && choices_.fault(when, {"the server dies"}) != 0) serves_ = false;
    if (!blocked_.empty() && choices_.fault(when, {"the disk returns"}) != 0) unblock();
  }

  // The lease is lost, or the runner is killed or replaced.
  [[noreturn]] void end_runner() {
    if (traits_.dies_with_runner) kill_processes();
    has_just_reported_running_ = has_start_failed_ = is_cancelled_ = false;
    if (has_running_action() && choices_.fault("then", {"the runner returns only after the action"}) != 0)
      continue_action();
    throw RunnerEnds{};
  }

  // Root does not see a blocked process in the mount table.
  void start_by_hand() { serves_ = is_mounted_ = true; }
  void stop_by_hand() { serves_ = is_mounted_ = false; }

  // The next owner mounts now. Returns whether this machine has the mount too, or a blocked process may still use it.
  bool may_use_disk() const { return is_mounted_ || uses_disk_while_blocked_; }

  // Returns the stated limit that explains a second mount; empty: none does.
  std::string limit() const { return uses_disk_while_blocked_ ? "" : limit_; }

 private:
  static Outcome failure() { return {Error::GenFailure, "It failed."}; }
  static Outcome timeout() { return {Error::Timeout, "It timed out."}; }

  struct Step {
    const char* name;
    std::function<void()> effect;
    bool may_block = true;
  };

  Outcome run(std::deque<Step> steps, std::function<void(bool has_succeeded)> on_exit) {
    steps_ = std::move(steps);
    on_exit_ = std::move(on_exit);
    return continue_action();
  }

  // A step that hangs in the kernel cannot be killed, and takes effect when the disk returns.
  Outcome continue_action() {
    Outcome outcome;
    while (!steps_.empty() && outcome.status == Error::None) {
      const Step step = steps_.front();
      const std::size_t fault =
          choices_.fault(step.name, {"fails", "times out", "hangs in the kernel", "the runner ends"});
      if (fault == 4) end_runner();
      steps_.pop_front();
      if (fault == 0) step.effect();
      if (fault == 3 && step.may_block) {
        blocked_.push_back(step.effect);
        uses_disk_while_blocked_ = uses_disk_while_blocked_ || std::string_view(step.name).ends_with("mount");
      }
      if (fault != 0) outcome = fault == 1 ? failure() : timeout();
      if (is_cancelled_ && !serves_) outcome = timeout();
    }
    if (outcome != timeout()) on_exit_(outcome.status == Error::None);
    on_exit_ = nullptr;
    if (choices_.fault("after an action", {"the runner ends"}) != 0) end_runner();
    return outcome;
  }

  void kill_processes() {
    has_just_reported_running_ = false;
    serves_ = serves_ && traits_.is_server_outside;
    on_exit_ = nullptr;
  }

  void unblock() {
    for (const auto& effect : std::exchange(blocked_, {})) effect();
    uses_disk_while_blocked_ = false;
  }

  Choices& choices_;
  const AgentTraits traits_;
  bool is_mounted_ = false, serves_ = false;
  bool owes_stop_ = false, has_stopped_ = false, is_start_cut_ = false;  // the notes
  std::deque<Step> steps_;                                               // that remain of the last action
  std::function<void(bool has_succeeded)> on_exit_;                      // set while that action runs
  bool is_cancelled_ = false;
  std::vector<std::function<void()>> blocked_;
  bool uses_disk_while_blocked_ = false;
  int stops_ = 0;  // since the start
  bool has_just_reported_running_ = false, has_start_failed_ = false;
  std::string limit_;
};

}  // namespace clus::runner::test

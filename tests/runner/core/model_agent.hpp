#pragma once
// An agent with two parts, a mount and a server. Its "monitor" sees only the server, and its "stop" exits with 0 at once
// if that is not running. Choices decides at each step whether something goes wrong.
#include <cstddef>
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
    story_ += std::string(where) + ": " + std::data(faults)[chosen - 1] + ". ";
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
    return true;
  }

  const std::string& story() const { return story_; }

 private:
  struct Choice {
    std::size_t chosen, last;
  };

  const int most_faults_;
  std::vector<Choice> made_;
  std::size_t at_ = 0;
  int faults_ = 0;
  std::string story_;
};

// The limits of docs/operations/fencing.md.
inline constexpr char kFirstStopIsBelieved[] = "A first stop that exits with 0 is believed";
inline constexpr char kFailedStartIsForgiven[] = "A start that fails halfway is trusted";
inline constexpr char kServerEndsAfterProbe[] = "A server outside the agent's processes ends directly after its probe";

struct RunnerEnds {};  // is thrown

class ModelAgent final : public Agent {
 public:
  // `is_outside`: the server is not among the agent's processes, like one that it starts with systemctl.
  ModelAgent(Choices& choices, bool is_outside) : choices_(choices), is_outside_(is_outside) {}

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
    Outcome outcome = step("mount", [this] { is_mounted_ = true; });
    if (outcome.status == Error::None) outcome = step("start of the server", [this] { serves_ = true; });
    has_start_failed_ = outcome == failure();
    return {outcome, outcome != timeout()};
  }

  Outcome stop(Limit) override {
    pass_time("before stop");
    const bool follows_probe = std::exchange(has_just_reported_running_, false);
    ++stops_;
    if (Outcome begun = step("begin of stop", [] {}); begun.status != Error::None) return begun;
    if (!serves_) {
      if (is_mounted_ && stops_ == 1) limit_ = kFirstStopIsBelieved;
      if (is_mounted_ && stops_ > 1 && follows_probe && is_outside_) limit_ = kServerEndsAfterProbe;
      return {};
    }
    if (Outcome ended = step("stop of the server", [this] { serves_ = false; }); ended.status != Error::None)
      return ended;
    return step("umount", [this] { is_mounted_ = false; });
  }

  Outcome end_processes(Limit) override {
    has_just_reported_running_ = false;
    serves_ = serves_ && is_outside_;
    return await_killed_action();
  }

  Outcome await_killed_action() override { return blocked_.empty() ? Outcome{} : timeout(); }
  bool owes_stop() const override { return owes_stop_; }

  Outcome set_owes_stop(bool owes) override {
    if (choices_.fault("note", {"the runner ends"}) != 0) end_runner();
    owes_stop_ = owes;
    return {};
  }

  void pass_time(const char* when) {
    if (serves_ && choices_.fault(when, {"the server dies"}) != 0) serves_ = false;
    if (!blocked_.empty() && choices_.fault(when, {"the disk returns"}) != 0) unblock();
  }

  [[noreturn]] void end_runner() {
    serves_ = serves_ && is_outside_;
    has_just_reported_running_ = has_start_failed_ = false;
    throw RunnerEnds{};
  }

  // Root does not see a blocked process in the mount table.
  void start_by_hand() { serves_ = is_mounted_ = true; }
  void stop_by_hand() { serves_ = is_mounted_ = false; }

  // The next owner mounts now. Returns whether this machine has the mount too, or a blocked process may still use it.
  bool may_use_disk() const { return is_mounted_ || uses_disk_while_blocked_; }

  // Returns the stated limit that explains a second mount; empty: none does.
  std::string limit(const Outcome& last) const {
    if (uses_disk_while_blocked_) return {};
    return has_start_failed_ && last.why.starts_with("Its start had failed") ? kFailedStartIsForgiven : limit_;
  }

 private:
  static Outcome failure() { return {Error::GenFailure, "It failed."}; }
  static Outcome timeout() { return {Error::Timeout, "It timed out."}; }

  // A step that hangs in the kernel cannot be killed, and takes effect when the disk returns.
  Outcome step(const char* name, const std::function<void()>& effect) {
    const std::size_t fault = choices_.fault(name, {"fails", "times out", "hangs in the kernel", "the runner ends",
                                                    "hangs in the kernel, and the runner ends"});
    if (fault == 0) effect();
    if (fault == 3 || fault == 5) {
      blocked_.push_back(effect);
      uses_disk_while_blocked_ = uses_disk_while_blocked_ || std::string_view(name).ends_with("mount");
    }
    if (fault >= 4) end_runner();
    return fault == 0 ? Outcome{} : fault == 1 ? failure() : timeout();
  }

  void unblock() {
    for (const auto& effect : std::exchange(blocked_, {})) effect();
    uses_disk_while_blocked_ = false;
  }

  Choices& choices_;
  const bool is_outside_;
  bool is_mounted_ = false, serves_ = false, owes_stop_ = false;
  std::vector<std::function<void()>> blocked_;
  bool uses_disk_while_blocked_ = false;
  int stops_ = 0;  // since the start
  bool has_just_reported_running_ = false, has_start_failed_ = false;
  std::string limit_;
};

}  // namespace clus::runner::test

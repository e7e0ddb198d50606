// Plays the foreman and the rules of agents against a ModelAgent, through every history with up to four faults.
// Another machine mounts the disk as soon as this one lets it, and powers this one off if a termination fails.
#include "runner/core/agent_rules.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <set>

#include "model_agent.hpp"
#include "runner/core/foreman.hpp"

namespace clus::runner::test {
namespace {

using failover::Task;

constexpr int kMostFaults = 4, kRounds = 5;

// A role is started and moved away. Its runner may lose its lease or be replaced, the operator may fail the resource
// during its stop, and root may stop it by hand and confirm that.
template <class Rules>
class Owner final : public Hands {
 public:
  Owner(ModelAgent& agent, Choices& choices) : agent_(agent), choices_(choices) {}

  // Returns the outcome that has freed the lock.
  std::optional<Outcome> play() {
    begin_runner();
    // Without harm, the lock must be freed even if each fault has cost a round.
    const auto rounds = [this] { return choices_.has_harm() ? kRounds : kRounds + kMostFaults; };
    for (int round = 0; round < rounds() && (round == 0 || has_lock_); ++round) {
      try {
        play_round(round);
      } catch (const RunnerEnds&) {
        begin_runner();
      }
    }
    return has_lock_ ? std::nullopt : std::optional(last_);
  }

  bool was_stuck() const { return was_stuck_; }

 private:
  Result<Claim> claim(const model::Assignment&) override {
    has_lock_ = true;
    return Claim{};
  }
  Status release(const model::Assignment&) override {
    if (choices_.fault("release", {"the runner has no lease, and ends"}) != 0) agent_.end_runner();
    has_lock_ = false;
    return {};
  }
  Status report(const model::Assignment& assignment, const Outcome&, bool releases) override {
    return releases ? release(assignment) : Status{};
  }
  Status note_wait(const model::Assignment&, const std::string&) override { return {}; }
  void begin(const model::Assignment&, Call call) override { call_ = call; }
  void cancel(const model::Assignment&) override { agent_.cancel_next_action(true); }
  bool has_alternative(const model::Assignment&, const Outcome&) override { return false; }

  void begin_runner() {
    call_.reset();
    rules_ = std::make_unique<Rules>(agent_, true, false, agent_.is_new());
    foreman_ = std::make_unique<Foreman>(*this);
    is_first_runner_ = !has_lock_;
    if (has_lock_) foreman_->adopt(assignment(Task::None, 0));
  }

  static model::Assignment assignment(Task task, std::uint32_t order) {
    return {.resource_id = "r", .order = order, .task = task, .pending_ms = 1'000, .deadlock_ms = 1'000};
  }

  void play_round(int round) {
    constexpr std::array kOrders{Task::Start, Task::Stop, Task::Terminate};
    if (round > 0) agent_.pass_time("between calls");
    if (round > 0 && choices_.fault("between calls", {"the runner ends"}) != 0) agent_.end_runner();
    if (!foreman_->stuck_since(now_ms_).empty() && choices_.fault("root", {"stops it, and confirms that"}) != 0) {
      agent_.stop_by_hand();
      rules_->confirm_stopped();
    }
    std::vector<model::Assignment> assignments;
    if (const auto order = static_cast<std::uint32_t>(round); is_first_runner_ && order < kOrders.size())
      assignments.push_back(assignment(kOrders.at(order), order + 1));
    foreman_->assign(assignments);
    for (now_ms_ += 60'000; foreman_->work(now_ms_), call_; call_.reset()) {
      if (call_ == Call::Stop && choices_.fault("during the stop", {"the operator fails the resource"}) != 0) {
        foreman_->assign({assignment(Task::Terminate, 3)});
        foreman_->work(now_ms_);
      }
      last_ = call_ == Call::Start ? rules_->start() : call_ == Call::Stop ? rules_->stop() : rules_->terminate();
      agent_.cancel_next_action(false);
      foreman_->end_call("r", last_, now_ms_);
      was_stuck_ = was_stuck_ || !foreman_->stuck_since(now_ms_).empty();
    }
  }

  ModelAgent& agent_;
  Choices& choices_;
  std::unique_ptr<Rules> rules_;
  std::unique_ptr<Foreman> foreman_;
  std::optional<Call> call_;
  Outcome last_;
  bool has_lock_ = false, is_first_runner_ = true, was_stuck_ = false;
  Millis now_ms_ = 0;
};

// A standby has a copy that was started by hand, and a probe that fails. Each of its stops has a driver of its own.
template <class Rules>
std::optional<Outcome> play_standby(ModelAgent& agent, bool& was_stuck) {
  agent.start_by_hand();
  for (int round = 0; round < kRounds; ++round) {
    try {
      if (Outcome outcome = Rules(agent, true, false, agent.is_new()).stop(); outcome.status == Error::None)
        return outcome;
      was_stuck = true;
    } catch (const RunnerEnds&) {
      continue;
    }
  }
  return std::nullopt;
}

struct Findings {
  std::string second_mount{};      // the first history with one that no limit explains. None explains one without harm
  std::string needless_fence{};    // the first history with a fence or a kept lock, although the agent had no fault
  std::set<std::string> limits{};  // that explain the other second mounts
  std::set<std::string> moves{};   // the histories with at most one fault that end with a single mount elsewhere
};

enum class Machine { Owner, Standby };

template <class Rules>
Findings explore(Machine machine, AgentTraits traits, int most_faults = kMostFaults) {
  Findings findings;
  Choices choices(most_faults);
  do {
    ModelAgent agent(choices, traits);
    Owner<Rules> owner(agent, choices);
    bool was_stuck = false;
    const auto last = machine == Machine::Owner ? owner.play() : play_standby<Rules>(agent, was_stuck);
    if (!choices.has_harm() && (was_stuck || owner.was_stuck() || !last) && findings.needless_fence.empty())
      findings.needless_fence = choices.story();
    if (!last) continue;
    if (!agent.may_use_disk()) {
      if (std::ranges::count(choices.story(), '.') <= 1) findings.moves.insert(choices.story());
    } else if (const std::string limit = agent.limit(); !limit.empty() && choices.has_harm()) {
      findings.limits.insert(limit);
    } else if (findings.second_mount.empty()) {
      findings.second_mount = choices.story();
    }
  } while (choices.next());
  return findings;
}

constexpr AgentTraits kServerInside{}, kServerOutside{.is_server_outside = true};

using Limits = std::set<std::string>;

TEST(AgentRules, NeverLetAnotherMachineMountTheOwnersDiskOutsideTheStatedLimits) {
  const Findings inside = explore<AgentRules>(Machine::Owner, kServerInside);
  EXPECT_EQ(inside.second_mount, "");
  EXPECT_EQ(inside.needless_fence, "");
  EXPECT_EQ(inside.limits, (Limits{kFirstStopIsBelieved}));
  EXPECT_TRUE(inside.moves.contains(""));
  EXPECT_TRUE(inside.moves.contains("mount: fails. "));
  for (const std::string step : {"mount", "start of the server", "between calls", "stop of the server", "umount"})
    EXPECT_TRUE(inside.moves.contains(step + ": the runner ends. ")) << step;

  const Findings outside = explore<AgentRules>(Machine::Owner, kServerOutside);
  EXPECT_EQ(outside.second_mount, "");
  EXPECT_EQ(outside.needless_fence, "");
  EXPECT_EQ(outside.limits, (Limits{kFirstStopIsBelieved, kServerEndsAfterProbe}));
  EXPECT_TRUE(outside.moves.contains("between calls: the runner ends. "));
  EXPECT_TRUE(outside.moves.contains("stop of the server: fails. "));
}

// 0.8.0 treated every resource as a new one.
TEST(AgentRules, ForgiveAFailedStopOnlyAfterTheFirstStart) {
  const Findings findings = explore<AgentRules>(Machine::Owner, {.is_new = true}, 3);
  EXPECT_EQ(findings.second_mount, "");
  EXPECT_EQ(findings.limits, (Limits{kFirstStopIsBelieved, kFailedStartIsForgiven}));
}

TEST(AgentRules, NeverLetAnotherMachineMountTheStandbysDiskOutsideTheStatedLimits) {
  const Findings findings = explore<AgentRules>(Machine::Standby, kServerOutside);
  EXPECT_EQ(findings.second_mount, "");
  EXPECT_EQ(findings.needless_fence, "");
  EXPECT_EQ(findings.limits, (Limits{kFirstStopIsBelieved, kServerEndsAfterProbe}));
  EXPECT_TRUE(findings.moves.contains("stop of the server: fails. "));
}

// The rules of two releases, which show that the model finds their faults. They start as today's do.
// 0.6.0 believes every stop that succeeds. 0.5.0 believes "not running" after a failed stop, without repeating it here.
template <int Minor>
class RulesOfRelease {
 public:
  RulesOfRelease(Agent& agent, bool lingers, bool was_found, bool is_new)
      : agent_(agent), todays_(agent, lingers, was_found, is_new) {}

  Outcome start() { return todays_.start(); }
  void confirm_stopped() {}

  Outcome stop() {
    last_ = agent_.stop(Agent::Limit::OfCall, true);
    return last_.status == Error::None ? agent_.end_processes(Agent::Limit::OfCall) : last_;
  }

  Outcome terminate() {
    if (Minor == 6 || last_.status == Error::None) return stop();
    const bool is_absent = agent_.monitor(Agent::Limit::Brief).finding == Agent::Finding::NotRunning;
    return is_absent ? agent_.end_processes(Agent::Limit::OfCall) : last_;
  }

 private:
  Agent& agent_;
  AgentRules todays_;
  Outcome last_;
};

TEST(AgentRules, OfEarlierReleasesMountTheDiskTwiceAfterOneFault) {
  using Rules050 = RulesOfRelease<5>;
  using Rules060 = RulesOfRelease<6>;
  EXPECT_EQ(explore<Rules050>(Machine::Owner, kServerOutside, 1).second_mount, "umount: fails. ");
  EXPECT_EQ(explore<Rules060>(Machine::Owner, kServerOutside, 1).second_mount, "umount: fails. ");
  EXPECT_EQ(explore<Rules060>(Machine::Standby, kServerOutside, 1).second_mount, "umount: fails. ");
}

// 0.7.0 kills what an earlier runner has left, and then acts as today's rules do.
class RulesOf070 {
 public:
  RulesOf070(Agent& agent, bool lingers, bool was_found, bool is_new)
      : agent_(agent), todays_(agent, lingers, was_found, is_new) {}

  Outcome start() { return after_kill(&AgentRules::start); }
  Outcome stop() { return after_kill(&AgentRules::stop); }
  Outcome terminate() { return after_kill(&AgentRules::terminate); }
  void confirm_stopped() { todays_.confirm_stopped(); }

 private:
  Outcome after_kill(Outcome (AgentRules::*call)()) {
    if (!std::exchange(has_killed_, true)) agent_.end_processes(Agent::Limit::OfCall);
    return (todays_.*call)();
  }

  Agent& agent_;
  AgentRules todays_;
  bool has_killed_ = false;
};

// Either kill is enough: that by the next runner's rules, or that of the processes with their runner.
TEST(AgentRules, Of070MountTheDiskTwiceOrFenceAHealthyMachineWhenTheRunnerEnds) {
  for (const Findings& findings : {explore<RulesOf070>(Machine::Owner, kServerInside, 1),
                                   explore<AgentRules>(Machine::Owner, {.dies_with_runner = true}, 1)}) {
    EXPECT_TRUE(findings.second_mount.ends_with(": the runner ends. ")) << findings.second_mount;
    EXPECT_TRUE(findings.needless_fence.ends_with(": the runner ends. ")) << findings.needless_fence;
  }
}

}  // namespace
}  // namespace clus::runner::test

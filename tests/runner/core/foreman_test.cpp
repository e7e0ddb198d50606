#include "runner/core/foreman.hpp"

#include <gtest/gtest.h>

namespace clus::runner {
namespace {

using failover::Task;

const Outcome kBroken{Error::GenFailure, "It is broken."};

// Writes down what it is asked to do.
class ForemanTest : public testing::Test, public Hands {
 protected:
  Result<Claim> claim(const model::Assignment&) override { return claim_; }
  Status release(const model::Assignment& assignment) override { return note("release " + assignment.resource_id); }
  Status report(const model::Assignment& assignment, const Outcome& outcome, bool releases) override {
    return note("report " + std::to_string(assignment.order) + ": " + std::to_string(to_win32(outcome.status)) +
                (releases ? " and release" : ""));
  }
  Status note_wait(const model::Assignment&, const std::string& why) override { return note("wait '" + why + "'"); }
  void begin(const model::Assignment& assignment, Call call) override {
    constexpr std::array kCalls{"start ", "looks ", "is ", "stop ", "terminate ", "after maintenance "};
    (void)note(kCalls.at(static_cast<std::size_t>(call)) + assignment.resource_id);
  }
  void cancel(const model::Assignment& assignment) override { (void)note("cancel " + assignment.resource_id); }
  bool has_alternative(const model::Assignment&, const Outcome&) override { return has_alternative_; }
  bool is_blocked(const model::Assignment&) override { return is_blocked_; }
  bool has_running_action(const model::Assignment&) override { return has_running_action_; }

  Status note(const std::string& what) {
    done_ += (done_.empty() ? "" : ", ") + what;
    return store_error_;
  }

  static model::Assignment assignment(Task task, std::uint32_t order, const std::string& id = "r") {
    return {.resource_id = id,
            .order = order,
            .task = task,
            .looks_alive_ms = 5'000,
            .is_alive_ms = 60'000,
            .pending_ms = 180'000,
            .deadlock_ms = 300'000};
  }

  // Each returns what the foreman does then.
  std::string after(Millis time_ms) {
    foreman_.work(now_ms_ += time_ms);
    return std::exchange(done_, {});
  }
  std::string given(const std::vector<model::Assignment>& assignments) {
    foreman_.assign(assignments);
    return after(0);
  }
  std::string ended(const Outcome& outcome = {}, const std::string& id = "r") {
    foreman_.end_call(id, outcome, now_ms_);
    return after(0);
  }

  void bring_online() {
    ASSERT_EQ(given({assignment(Task::Start, 1)}), "start r");
    ASSERT_EQ(ended(), "report 1: 0");
    ASSERT_EQ(given({assignment(Task::None, 1)}), "");
  }

  Foreman foreman_{*this};
  Millis now_ms_ = 1;
  Claim claim_;
  Error store_error_ = Error::None;
  bool has_alternative_ = false, is_blocked_ = false, has_running_action_ = false;
  std::string done_;
};

TEST_F(ForemanTest, a_stop_frees_the_lock_with_its_report) {
  bring_online();
  EXPECT_EQ(given({assignment(Task::Stop, 2)}), "stop r");
  EXPECT_EQ(ended(), "report 2: 0 and release");
}

model::Assignment switched(model::Assignment assignment, std::uint32_t switches) {
  assignment.maintenance_switches = switches;
  return assignment;
}

TEST_F(ForemanTest, during_maintenance_nothing_is_checked_or_reported_and_one_check_follows) {
  bring_online();
  EXPECT_EQ(given({switched(assignment(Task::None, 1), 1)}), "");
  foreman_.fail("r", kBroken);
  EXPECT_EQ(after(1'000'000), "");
  EXPECT_EQ(given({switched(assignment(Task::None, 1), 2)}), "after maintenance r");
  EXPECT_EQ(ended(), "");
  EXPECT_EQ(given({switched(assignment(Task::None, 1), 2)}), "");
  EXPECT_EQ(after(5'000), "looks r");
  EXPECT_EQ(ended(kBroken), "report 1: 31");
}

TEST_F(ForemanTest, a_maintenance_that_is_seen_only_after_its_end_excuses_a_failure_but_not_the_check) {
  bring_online();
  foreman_.fail("r", kBroken);
  EXPECT_EQ(after(0), "report 1: 31");
  EXPECT_EQ(given({switched(assignment(Task::None, 1), 2)}), "after maintenance r");
  EXPECT_EQ(ended(kBroken), "report 1: 31");
}

TEST_F(ForemanTest, what_was_restarted_during_maintenance_gets_a_clean_stop) {
  bring_online();
  EXPECT_EQ(given({switched(assignment(Task::None, 1), 1)}), "");
  foreman_.fail("r", kBroken);
  EXPECT_EQ(given({assignment(Task::Stop, 2)}), "stop r");
  EXPECT_EQ(ended(kBroken), "report 2: 31");
}

TEST_F(ForemanTest, a_start_waits_for_its_lock_and_says_why) {
  claim_ = {Claim::Kind::Waits, {.why = "Held."}};
  model::Assignment waiting = assignment(Task::Start, 1);
  EXPECT_EQ(given({waiting}), "wait 'Held.'");
  waiting.waits_for = "Held.";
  EXPECT_EQ(given({waiting}), "");
  EXPECT_EQ(after(1'000'000), "");
  claim_ = {};
  EXPECT_EQ(given({waiting}), "wait '', start r");
}

TEST_F(ForemanTest, a_refusal_starts_nothing_and_needs_no_termination) {
  claim_ = {Claim::Kind::Refused, {Error::AccessDenied, "No."}};
  EXPECT_EQ(given({assignment(Task::Start, 1)}), "report 1: 5 and release");
  EXPECT_EQ(given({assignment(Task::Terminate, 2)}), "report 2: 0 and release");
}

TEST_F(ForemanTest, what_cannot_be_terminated_keeps_its_lock_and_is_tried_again) {
  bring_online();
  EXPECT_EQ(given({assignment(Task::Stop, 2)}), "stop r");
  EXPECT_EQ(ended(kBroken), "report 2: 31");
  EXPECT_EQ(given({assignment(Task::Terminate, 3)}), "terminate r");
  EXPECT_EQ(ended(kBroken), "report 3: 31");
  EXPECT_EQ(given({}), "");
  EXPECT_EQ(after(1'000), "terminate r");
  EXPECT_EQ(ended(kBroken), "");
  EXPECT_EQ(after(10'000), "terminate r");
  EXPECT_EQ(ended(), "release r");
}

TEST_F(ForemanTest, checks_that_pass_write_nothing_and_one_that_hangs_fails_the_resource) {
  bring_online();
  EXPECT_EQ(after(5'000), "looks r");
  EXPECT_EQ(ended(), "");
  EXPECT_EQ(after(55'000), "is r");
  EXPECT_EQ(after(299'999), "");
  EXPECT_EQ(after(1), "cancel r");
  EXPECT_EQ(ended(), "report 1: 1460");
}

TEST_F(ForemanTest, a_crash_is_reported_until_a_new_order_comes) {
  bring_online();
  foreman_.fail("r", kBroken);
  store_error_ = Error::Unavailable;
  EXPECT_EQ(after(0), "report 1: 31");
  store_error_ = Error::None;
  EXPECT_EQ(after(50), "report 1: 31");
  EXPECT_EQ(after(1'000), "report 1: 31");
  EXPECT_EQ(given({assignment(Task::Terminate, 2)}), "terminate r");
}

TEST_F(ForemanTest, a_crash_that_is_heard_before_the_end_of_its_start_fails_the_start) {
  EXPECT_EQ(given({assignment(Task::Start, 1)}), "start r");
  foreman_.fail("r", kBroken);
  EXPECT_EQ(ended(), "report 1: 31");
}

TEST_F(ForemanTest, a_stop_cuts_a_start_short_and_succeeds) {
  EXPECT_EQ(given({assignment(Task::Start, 1)}), "start r");
  EXPECT_EQ(given({assignment(Task::Stop, 2)}), "cancel r");
  EXPECT_EQ(ended(), "terminate r");
  EXPECT_EQ(ended(), "report 2: 0 and release");
}

TEST_F(ForemanTest, OnlyItsTimeoutEndsTheStartOfAResourceThatRequiresFencing) {
  claim_.lingers = true;
  EXPECT_EQ(given({assignment(Task::Start, 1)}), "start r");
  EXPECT_EQ(given({assignment(Task::Terminate, 2)}), "");
  foreman_.wind_up();
  EXPECT_EQ(after(179'999), "");
  EXPECT_EQ(after(1), "cancel r");
  EXPECT_EQ(ended(), "terminate r");
}

TEST_F(ForemanTest, ResourcesThatHaveSwappedTheirDependencyDoNotWaitForEachOther) {
  model::Assignment a = assignment(Task::Start, 1, "a"), b = assignment(Task::Start, 1, "b");
  a.providers = {"b"};
  b.providers = {"a"};
  given({a, b});
  for (const char* id : {"a", "b"}) ended({}, id);
  EXPECT_EQ(given({}), "stop a, stop b");
}

TEST_F(ForemanTest, an_alternative_is_tried_without_a_report) {
  has_alternative_ = true;
  EXPECT_EQ(given({assignment(Task::Start, 1)}), "start r");
  EXPECT_EQ(ended(kBroken), "terminate r");
  EXPECT_EQ(ended(), "start r");
}

TEST_F(ForemanTest, winding_up_stops_a_service_before_its_address) {
  bring_online();
  model::Assignment service = assignment(Task::Start, 1, "service");
  service.providers = {"r"};
  EXPECT_EQ(given({assignment(Task::None, 1), service}), "start service");
  EXPECT_EQ(ended({}, "service"), "report 1: 0");
  foreman_.wind_up();
  EXPECT_EQ(after(0), "stop service");
  EXPECT_EQ(ended({}, "service"), "stop r, release service");
  EXPECT_FALSE(foreman_.has_wound_up());
  EXPECT_EQ(ended(), "release r");
  EXPECT_TRUE(foreman_.has_wound_up() && foreman_.is_machine_clear());
}

TEST_F(ForemanTest, TerminatesLeftoversInTheReverseOrderAndKeepsTheProviderOfAStuckOne) {
  for (const char* id : {"disk", "server"}) foreman_.adopt(assignment(Task::None, 0, id));
  model::Assignment unrelated = assignment(Task::None, 0, "unrelated");
  unrelated.group_id = "another";
  foreman_.adopt(unrelated);
  EXPECT_EQ(after(0), "terminate server, terminate unrelated");
  EXPECT_EQ(ended(kBroken, "server"), "");
  EXPECT_EQ(after(10'000), "terminate server");
  EXPECT_EQ(ended({}, "server"), "terminate disk, release server");
}

TEST_F(ForemanTest, AnOrderToTerminateWaitsForARunningStop) {
  bring_online();
  ASSERT_EQ(given({assignment(Task::Stop, 2)}), "stop r");
  EXPECT_EQ(given({assignment(Task::Terminate, 3)}), "");
  EXPECT_EQ(after(179'999), "");
  EXPECT_EQ(ended(), "report 3: 0 and release");
}

TEST_F(ForemanTest, ALeftoverGetsItsLongerTimeoutAfterTheEarlierRunnersActionHasEnded) {
  model::Assignment slow = assignment(Task::None, 0);
  slow.pending_ms = 600'000;
  foreman_.adopt(slow);
  has_running_action_ = true;
  EXPECT_EQ(after(0), "");
  EXPECT_EQ(after(599'000), "");
  has_running_action_ = false;
  EXPECT_EQ(after(100), "terminate r");
  EXPECT_EQ(after(599'999), "");
  EXPECT_EQ(after(1), "cancel r");
}

TEST_F(ForemanTest, WaitsForAnEarlierRunnersActionNoLongerThanItsTimeout) {
  foreman_.adopt(assignment(Task::None, 0));
  has_running_action_ = true;
  EXPECT_EQ(after(0), "");
  EXPECT_EQ(after(300'000), "terminate r");
}

TEST_F(ForemanTest, AStuckLeftoverDoesNotKeepTheRunnerFromEnding) {
  for (const char* id : {"disk", "server"}) foreman_.adopt(assignment(Task::None, 0, id));
  foreman_.wind_up();
  EXPECT_EQ(after(0), "terminate server");
  EXPECT_EQ(ended(kBroken, "server"), "terminate disk");
  EXPECT_EQ(ended({}, "disk"), "release disk");
  EXPECT_TRUE(foreman_.has_wound_up());
}

TEST_F(ForemanTest, CountsAResourceAsStuckFromItsFirstFailedTerminationUntilOneSucceeds) {
  bring_online();
  ASSERT_EQ(given({assignment(Task::Terminate, 2)}), "terminate r");
  EXPECT_TRUE(foreman_.stuck_since(now_ms_).empty());
  ended(kBroken);
  const Millis failed_ms = now_ms_;
  given({});
  ASSERT_EQ(after(1'000), "terminate r");
  ended(kBroken);
  EXPECT_TRUE(foreman_.stuck_since(failed_ms - 1).empty());
  EXPECT_EQ(foreman_.stuck_since(failed_ms).size(), 1U);
  ASSERT_EQ(given({assignment(Task::Terminate, 3)}), "terminate r");
  ended();
  EXPECT_TRUE(foreman_.stuck_since(now_ms_).empty());
}

TEST_F(ForemanTest, RepeatsOnceATerminationThatSucceedsTooLate) {
  bring_online();
  given({assignment(Task::Terminate, 2)});
  EXPECT_EQ(after(300'000), "cancel r");
  EXPECT_EQ(ended(), "terminate r");
  EXPECT_TRUE(foreman_.stuck_since(now_ms_).empty());
  EXPECT_EQ(after(300'000), "cancel r");
  EXPECT_EQ(ended(), "report 2: 1460");
}

// "r" has failed under a server, which is stopping.
class FailedProvider : public ForemanTest {
 protected:
  FailedProvider() {
    bring_online();
    given({assignment(Task::None, 1), assignment(Task::Start, 1, "server")});
    ended({}, "server");
    foreman_.fail("r", kBroken);
    provider_.deadlock_ms = 30'000;
    server_.providers = {"r"};
    EXPECT_EQ(given({provider_, server_}), "stop server");
  }

  model::Assignment provider_ = assignment(Task::Terminate, 2), server_ = assignment(Task::Stop, 2, "server");
};

TEST_F(FailedProvider, IsTerminatedAfterItsDependentHasStopped) {
  EXPECT_EQ(after(100'000), "");
  EXPECT_EQ(ended({}, "server"), "report 2: 0 and release");
  EXPECT_EQ(given({provider_}), "terminate r, release server");
  ended(kBroken);
  EXPECT_TRUE(foreman_.stuck_since(now_ms_ - 1).empty());
}

TEST_F(FailedProvider, WaitsNoLongerThanTheStopMayTake) {
  EXPECT_EQ(after(179'999), "");
  EXPECT_EQ(after(1), "terminate r, cancel server");
}

TEST_F(FailedProvider, AlsoWaitsWhenTheRunnerEnds) {
  foreman_.wind_up();
  EXPECT_EQ(after(0), "");
  EXPECT_EQ(ended({}, "server"), "terminate r, release server");
}

TEST_F(FailedProvider, OnAHungDiskIsStuckAfterItsOwnTimeout) {
  is_blocked_ = true;
  EXPECT_EQ(after(29'999), "");
  EXPECT_EQ(after(1), "report 2: 1460");
  EXPECT_EQ(foreman_.stuck_since(now_ms_ - 30'000).size(), 1U);
}

}  // namespace
}  // namespace clus::runner

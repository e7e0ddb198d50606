// The planner gives orders, and the test reports.
#include "stage.hpp"

namespace clus::failover::test {
namespace {

class Orders : public Stage {
 protected:
  Orders() { answers_ = false; }

  Resource& app() { return group_.resources.back(); }
  Task task() { return app().order.task; }
  void answer(Error status = Error::None) { report(app().name, app().order.number, status); }
  void run_app() {
    add("app");
    play();
    answer();
  }
  void move_app() {
    run_app();
    ASSERT_EQ(move(group_, world_, {.node = 2}), Error::None);
    play();
  }
};

TEST_F(Orders, a_start_names_its_node_and_ends_with_its_report) {
  add("app");
  play();
  EXPECT_EQ(app().order, (Order{1, Task::Start, 1, world_.now_ms + 180'000}));
  play_after(179'999);
  EXPECT_EQ(app().state, S::OnlinePending);
  answer();
  EXPECT_EQ(app().state, S::Online);
  EXPECT_EQ(group_.due_ms, 0);
}

TEST_F(Orders, time_alone_is_a_timeout_and_the_late_report_changes_nothing) {
  add("app");
  play();
  play_after(180'000);
  EXPECT_EQ(app().status, Error::Timeout);
  EXPECT_EQ(task(), Task::Terminate);
  const Group before = group_;
  report("app", 1);
  EXPECT_EQ(group_, before);
}

TEST_F(Orders, a_doubled_report_changes_nothing) {
  run_app();
  const Group before = group_;
  answer();
  EXPECT_EQ(group_, before);
}

TEST_F(Orders, a_report_of_a_lost_node_does_not_end_the_start_on_the_next_one) {
  add("app");
  play();
  node(1).up = false;
  play();
  report("app", 1);
  EXPECT_EQ(app().state, S::OnlinePending);
  EXPECT_EQ(app().order.node, 2U);
}

TEST_F(Orders, what_fails_while_it_is_online_restarts_only_after_it_is_terminated) {
  run_app();
  answer(Error::GenFailure);
  EXPECT_EQ(app().last_failure.in, Failure::In::Service);
  play_after(10'000);
  EXPECT_EQ(app().state, S::Failed);
  answer();
  play_after(500);
  EXPECT_EQ(task(), Task::Start);
}

TEST_F(Orders, a_group_fails_over_only_after_its_resource_is_terminated) {
  run_app();
  app().restarts = 0;
  answer(Error::GenFailure);
  EXPECT_EQ(group_.place.owner(), 1U);
  answer();
  EXPECT_EQ(group_.last_move, (Move{1, 2, MoveReason::Failover, world_.now_ms, "app", Error::GenFailure}));
}

TEST_F(Orders, a_failed_stop_leaves_the_resource_failed_until_the_next_command) {
  run_app();
  stop(group_, world_);
  play();
  answer(Error::GenFailure);
  EXPECT_EQ(outcome(group_, world_), Error::IoPending);
  answer();
  play_out();
  EXPECT_EQ(app().state, S::Failed);
  EXPECT_EQ(outcome(group_, world_), Error::ResourceFailed);
  EXPECT_EQ(outcome_of_stop(group_, 0), Error::ResourceFailed);
  stop(group_, world_);
  EXPECT_EQ(app().state, S::Offline);
}

TEST_F(Orders, a_move_goes_on_when_a_stop_hangs_and_the_resource_is_terminated) {
  move_app();
  play_after(180'000);
  EXPECT_EQ(task(), Task::Terminate);
  EXPECT_EQ(group_.place.owner(), 1U);
  answer();
  EXPECT_EQ(app().order.node, 2U);
  EXPECT_EQ(app().failures.count, 0U);
}

TEST_F(Orders, a_group_stays_while_a_resource_cannot_be_terminated) {
  move_app();
  answer(Error::GenFailure);
  answer(Error::AccessDenied);
  EXPECT_TRUE(app().is_stuck);
  EXPECT_FALSE(is_under_way(group_));
  EXPECT_EQ(group_.place.owner(), 1U);
  play_after(kHour_ms);
  EXPECT_EQ(task(), Task::Terminate) << "it is tried again";
  play_after(300'000);
  EXPECT_EQ(app().last_failure.status, Error::Timeout);

  ASSERT_EQ(move(group_, world_, {.node = 2}), Error::None);
  answer();
  EXPECT_EQ(group_.place.owner(), 2U);
}

TEST_F(Orders, a_group_with_a_stuck_witness_does_not_set_out_from_a_paused_node) {
  Resource& witness = add("witness", {}, S::Failed);
  witness.is_witness = witness.is_stuck = true;
  add("app");
  node(1).paused = true;
  play();
  EXPECT_FALSE(is_under_way(group_));
}

TEST_F(Orders, what_may_still_run_keeps_its_provider_online) {
  add("disk", {}, S::Online);
  add("app", {{0}}, S::Online);
  stop(group_, world_);
  play();
  answer(Error::GenFailure);
  answer(Error::GenFailure);
  EXPECT_EQ(states(), (std::vector{S::Online, S::Failed}));
  EXPECT_EQ(outcome_of_stop(group_, 0), Error::ResourceFailed);
}

TEST_F(Orders, a_provider_goes_offline_though_its_alternative_has_failed_for_good) {
  add("failed", {}, S::Failed).action = RestartAction::None;
  add("provider", {}, S::Online);
  add("app", {{0, 1}}, S::Online);
  ASSERT_EQ(stop(group_, 1, world_, {}), Error::None);
  play();
  answer();
  EXPECT_EQ(states(), (std::vector{S::Failed, S::OfflinePending, S::Offline}));
}

TEST_F(Orders, a_provider_that_is_to_stop_waits_while_its_alternative_starts) {
  add("other");
  add("provider", {}, S::Online);
  add("app", {{0, 1}}, S::Online);
  ASSERT_EQ(stop(group_, 1, world_, {}), Error::None);
  play();
  report("other", 1);
  EXPECT_EQ(states(), (std::vector{S::Online, S::OfflinePending, S::Online}));
}

TEST_F(Orders, the_loss_of_its_node_frees_a_stuck_group) {
  run_app();
  answer(Error::GenFailure);
  answer(Error::GenFailure);
  node(1).up = false;
  play();
  EXPECT_EQ(app().order.node, 2U);
  EXPECT_EQ(group_.last_move.reason, MoveReason::NodeLost);
}

TEST_F(Orders, a_forced_stop_is_pending_until_the_resource_is_terminated) {
  run_app();
  ASSERT_EQ(stop(group_, 0, world_, {.terminates = true}), Error::None);
  EXPECT_EQ(task(), Task::Terminate);
  EXPECT_EQ(outcome_of_stop(group_, 0), Error::IoPending);
  answer();
  EXPECT_EQ(app().state, S::Offline);
}

}  // namespace
}  // namespace clus::failover::test

#include "../hosted.hpp"
#include "model/resources/dependencies.hpp"
#include "model/state/groups/group_rows.hpp"

namespace clus::model::test {
namespace {

using faults::Step;
using In = failover::Failure::In;

class Simulated : public Hosted {
 protected:
  void start() { EXPECT_EQ(online_group(program(), cluster_, group_, {}).error(), Error::IoPending); }
  void run_app() {
    start();
    pass(100);
  }
  // Gives the rows what a released library writes when it starts the resource.
  void start_as_released(Millis ms) {
    change([&](Transaction& tx) {
      Record row = *tx.read(keys::run_resource(cluster_, app_));
      row.set_number(value::kState, static_cast<std::uint32_t>(S::OnlinePending));
      row.set_number(value::kWanted, 1);
      put_time(row, value::kDue, clock_.now_ms + ms);
      tx.write(keys::run_resource(cluster_, app_), row);
      Hosting(tx, context_, cluster_).put_on_agenda(group_);
    });
  }
};

TEST_F(Simulated, the_outcome_is_settled_when_the_order_is_given) {
  set_faults({{.id = app_, .step = Step::Start, .status = Error::GenFailure}});
  start();
  set_faults({});
  pass(100);
  EXPECT_EQ(app().status, Error::GenFailure);
}

TEST_F(Simulated, later_orders_go_by_the_scenario_of_the_command_whoever_looks) {
  ASSERT_TRUE(add_dependency(context_, cluster_, app_, add("Provider")));
  configured_.scenario = {{.name = "APP", .step = Step::Start, .status = Error::GenFailure}};
  start();
  pass(199);
  EXPECT_EQ(app().state, S::OnlinePending);
  pass(10'000);
  EXPECT_EQ(app().state, S::Failed);
  EXPECT_EQ(group().failovers.count, 2U);

  configured_.scenario.clear();
  run_app();
  EXPECT_EQ(app().state, S::Online) << "the next command brings its own";
}

TEST_F(Simulated, the_scenario_for_all_spares_a_resource_with_an_entry_of_its_own) {
  add("Other");
  configured_.scenario = {{.name = "*", .step = Step::Start, .status = Error::GenFailure},
                          {.name = "App", .step = Step::Start}};
  run_app();
  EXPECT_EQ(app().state, S::Online);
  EXPECT_EQ(group().resources.back().state, S::Failed);
}

TEST_F(Simulated, a_fault_of_a_type_on_one_node_moves_the_group) {
  set_faults({{.kind = faults::Kind::Type,
               .name = "generic service",
               .step = Step::Start,
               .nodes = {"N1"},
               .status = Error::GenFailure}});
  start();
  pass(10'000);
  EXPECT_EQ(app().state, S::Online);
  EXPECT_EQ(group().last_move.reason, failover::MoveReason::Failover);
}

TEST_F(Simulated, a_counted_fault_is_used_up) {
  set_faults({{.id = app_, .step = Step::Start, .times = 1, .status = Error::GenFailure}});
  start();
  pass(700);
  EXPECT_EQ(app().state, S::Online);
  EXPECT_EQ(app().last_failure.in, In::Start);
  EXPECT_FALSE(read(keys::faults(cluster_)));
}

TEST_F(Simulated, a_stop_that_hangs_ends_at_the_pending_timeout) {
  run_app();
  set_faults({{.id = app_, .step = Step::Stop, .hangs = true}});
  EXPECT_EQ(offline_group(program(), cluster_, group_).error(), Error::IoPending);
  pass(179'999);
  EXPECT_EQ(app().state, S::OfflinePending);
  pass(1);
  EXPECT_EQ(app().state, S::Failed);
  EXPECT_EQ(app().status, Error::Timeout);
}

TEST_F(Simulated, a_terminate_that_hangs_ends_with_its_process_at_the_deadlock_timeout) {
  run_app();
  set_faults({{.id = app_, .step = Step::Terminate, .hangs = true}});
  ASSERT_TRUE(fail_resource(program(), cluster_, app_, Error::GenFailure));
  pass(300'499);
  EXPECT_EQ(app().state, S::Failed);
  pass(101);
  EXPECT_EQ(app().state, S::Online);
}

TEST_F(Simulated, a_health_check_fails_at_the_poll_interval) {
  set_faults({{.id = app_, .step = Step::Health, .times = 1, .status = Error::GenFailure}});
  run_app();
  pass(4'999);
  EXPECT_EQ(app().state, S::Online);
  pass(1);
  EXPECT_EQ(app().last_failure.in, In::Service);
  pass(600);
  EXPECT_EQ(app().state, S::Online);
  EXPECT_EQ(read_view(context_, cluster_)->next_due_ms, 0) << "checks that pass are not made";
}

TEST_F(Simulated, a_health_check_that_hangs_fails_at_the_deadlock_timeout) {
  set_faults({{.id = app_, .step = Step::Health, .hangs = true}});
  run_app();
  pass(304'999);
  EXPECT_EQ(app().state, S::Online);
  pass(1);
  EXPECT_EQ(app().status, Error::Timeout);
}

TEST_F(Simulated, the_faults_of_a_resource_go_with_it) {
  set_faults({{.id = app_, .step = Step::Start, .hangs = true}});
  ASSERT_TRUE(delete_resource(context_, cluster_, app_));
  EXPECT_FALSE(read(keys::faults(cluster_)));
}

TEST_F(Simulated, a_start_of_a_released_library_ends_at_its_time) {
  start_as_released(70);
  pass(69);
  EXPECT_EQ(app().state, S::OnlinePending);
  pass(1);
  EXPECT_EQ(app().state, S::Online);
}

TEST_F(Simulated, a_time_that_a_released_library_leaves_with_an_offline_resource_is_not_due_for_ever) {
  change([&](Transaction& tx) {
    Record row = *tx.read(keys::run_resource(cluster_, app_));
    put_time(row, value::kDue, clock_.now_ms);
    tx.write(keys::run_resource(cluster_, app_), row);
    Hosting(tx, context_, cluster_).put_on_agenda(group_);
  });
  pass(10);
  EXPECT_EQ(read_view(context_, cluster_)->next_due_ms, 0);
}

TEST_F(Simulated, a_resource_that_a_released_library_has_failed_anew_is_not_stuck) {
  run_app();
  set_faults({{.id = app_, .step = Step::Terminate, .status = Error::GenFailure}});
  ASSERT_TRUE(fail_resource(program(), cluster_, app_, Error::GenFailure));
  ASSERT_TRUE(app().is_stuck);
  change([&](Transaction& tx) {
    Record row = *tx.read(keys::run_resource(cluster_, app_));
    put_time(row, value::kStateSince, clock_.now_ms + 1);
    tx.write(keys::run_resource(cluster_, app_), row);
  });
  EXPECT_FALSE(app().is_stuck);
}

TEST_F(Simulated, an_order_that_a_released_library_has_replaced_counts_no_more) {
  set_faults({{.id = app_, .step = Step::Start, .times = 1, .status = Error::GenFailure}});
  start();
  start_as_released(300);
  pass(300);
  EXPECT_EQ(app().state, S::Online);
}

}  // namespace
}  // namespace clus::model::test

#include "model/hosting/reports.hpp"

#include "model/state/resources/dll_rows.hpp"
#include "supervised.hpp"

namespace clus::model::test {
namespace {

using Reports = Supervised;

TEST_F(Reports, an_order_waits_in_its_row_until_the_runner_reports) {
  pass(179'000);
  ASSERT_EQ(order().task, failover::Task::Start);
  EXPECT_EQ(say(order().number), Error::None);
  EXPECT_EQ(app().state, S::Online);
  EXPECT_FALSE(order().is_open());
}

TEST_F(Reports, one_after_the_deadline_is_late_though_nobody_has_looked) {
  clock_.now_ms += 180'001 + kHostLead_ms;
  EXPECT_EQ(say(1), Error::None);
  EXPECT_EQ(app().status, Error::Timeout);
}

TEST_F(Reports, one_after_the_first_deadline_counts_if_the_host_has_seen_progress) {
  pass(180'000 + kHostLead_ms / 2);
  ASSERT_TRUE(prolong_order(context_, cluster_, app_, 1));
  pass(2 * kHostLead_ms - 1);
  EXPECT_EQ(say(1), Error::None);
  EXPECT_EQ(app().state, S::Online);
}

TEST_F(Reports, progress_of_another_order_moves_no_deadline) {
  pass(180'000 + kHostLead_ms / 2);
  ASSERT_TRUE(prolong_order(context_, cluster_, app_, 7));
  clock_.now_ms += kHostLead_ms;
  EXPECT_EQ(say(1), Error::None);
  EXPECT_EQ(app().status, Error::Timeout);
}

TEST_F(Reports, a_late_one_writes_nothing) {
  ASSERT_EQ(say(1), Error::None);
  const auto changes = store_.change_count();
  EXPECT_EQ(say(1), Error::None);
  EXPECT_EQ(say(7, Error::GenFailure), Error::None);
  EXPECT_EQ(store_.change_count(), changes);
}

TEST_F(Reports, the_reason_of_a_failure_is_kept) {
  ASSERT_EQ(say(1, Error::AccessDenied, "It is not allowed."), Error::None);
  EXPECT_EQ(app().last_failure, (failover::Failure{failover::Failure::In::Start, Error::AccessDenied, 1, clock_.now_ms,
                                                   "It is not allowed."}));
}

TEST_F(Reports, are_refused_for_a_simulated_resource) {
  EXPECT_EQ(report(context_, cluster_, add("Other"), {1}).error(), Error::InvalidRequest);
}

TEST_F(Reports, a_resource_that_may_run_keeps_its_runner_and_is_not_deleted) {
  ASSERT_EQ(say(1, Error::GenFailure), Error::None);
  ASSERT_EQ(say(2, Error::GenFailure), Error::None);
  ASSERT_TRUE(app().is_stuck);
  EXPECT_EQ(forget_dll(context_, cluster_, "Worker").error(), Error::InvalidState);
  EXPECT_EQ(delete_resource(context_, cluster_, app_).error(), Error::InvalidState);
  ASSERT_EQ(offline_resource(context_, cluster_, app_, {}).error(), Error::IoPending);
  ASSERT_EQ(say(3), Error::None);
  EXPECT_EQ(delete_resource(context_, cluster_, app_).error(), Error::None);
}

}  // namespace
}  // namespace clus::model::test

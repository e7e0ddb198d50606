#include "site_fixture.hpp"

namespace clus::runner::test {
namespace {

class TenureTest : public ShiftsTest {
 protected:
  Millis hold_in_pulse() { return decode_pulse(row(model::keys::pulse("A")).kvs.at(0).value)->hold_ms; }
  Tenure tenure_ = open("A");
};

TEST_F(TenureTest, the_hold_time_counts_from_the_sending_and_not_from_the_answer) {
  const auto renewal = tenure_.renewal(1'000, kHold_ms);
  tenure_.hear(renewal, apply(renewal.txn), 4'000);
  EXPECT_TRUE(tenure_.may_act(5'999));
  EXPECT_FALSE(tenure_.may_act(6'000));
}

TEST_F(TenureTest, a_shift_that_has_run_out_is_not_resumed) {
  const auto renewal = tenure_.renewal(4'000, kHold_ms);
  tenure_.hear(renewal, apply(renewal.txn), 5'000);
  EXPECT_FALSE(tenure_.may_act(5'000));
}

TEST_F(TenureTest, a_renewal_of_a_closed_shift_ends_the_tenure_and_writes_nothing) {
  apply(tenure_.closing());
  renew(tenure_, 1'000);
  EXPECT_FALSE(tenure_.may_act(1'000));
  EXPECT_TRUE(row(model::keys::pulse("A")).kvs.empty());
}

TEST_F(TenureTest, a_renewal_that_is_sent_twice_counts) {
  const auto renewal = tenure_.renewal(1'000, kHold_ms);
  apply(renewal.txn);
  tenure_.hear(renewal, apply(renewal.txn), 1'100);
  EXPECT_EQ(tenure_.until_ms(), 6'000);
}

TEST_F(TenureTest, a_shorter_hold_time_does_not_take_back_what_was_granted) {
  renew(tenure_, 1'000, 2'500);
  EXPECT_EQ(hold_in_pulse(), 4'000);
  renew(tenure_, 3'000, 2'500);
  EXPECT_EQ(hold_in_pulse(), 2'500);
}

TEST_F(TenureTest, a_late_renewal_does_not_replace_a_newer_one) {
  const auto late = tenure_.renewal(1'000, kHold_ms);
  renew(tenure_, 2'000, 20'000);
  apply(late.txn);
  EXPECT_EQ(hold_in_pulse(), 20'000);
}

TEST_F(TenureTest, a_shift_that_is_ending_is_renewed_and_closed_like_any_other) {
  EXPECT_TRUE(apply(notice_of_end(tenure_.shift())).succeeded);
  renew(tenure_, 1'000);
  EXPECT_EQ(tenure_.until_ms(), 6'000);
  apply(tenure_.closing());
  apply(notice_of_end(tenure_.shift()));
  EXPECT_FALSE(is_open("A"));
}

TEST_F(TenureTest, of_two_runners_of_one_machine_only_one_begins) {
  Tenure second("A", "second");
  const auto opening = second.opening(0, 0, kHold_ms);
  second.hear(opening, apply(opening.txn), 0);
  EXPECT_FALSE(second.may_act(0));
}

}  // namespace
}  // namespace clus::runner::test

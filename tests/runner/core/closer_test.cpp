#include "runner/core/closer.hpp"

#include "site_fixture.hpp"

namespace clus::runner::test {
namespace {

class CloserTest : public ShiftsTest {
 protected:
  void look(Millis now_ms) { closer_.see_all(*store_->range(store::below(std::string(model::keys::kPulses))), now_ms); }

  void close(Millis now_ms) {
    if (const auto closing = closer_.due(now_ms)) closer_.hear(*closing, apply(closing->txn), now_ms);
  }

  Closer closer_;
  Tenure a_ = open("A");
};

TEST_F(CloserTest, closes_after_the_hold_time_and_the_margin_since_it_first_saw_the_pulse) {
  look(1'000);
  look(3'000);
  close(6'259);
  EXPECT_TRUE(is_open("A"));
  close(6'260);
  EXPECT_FALSE(is_open("A"));
  EXPECT_FALSE(closer_.next_ms());
}

TEST_F(CloserTest, leaves_the_same_time_to_kill_at_every_hold_time_when_clocks_drift) {
  for (const Millis hold_ms : {model::kShortestHold_ms, model::kDefaultHold_ms, model::kLongestHold_ms}) {
    const double owner_ends_ms = static_cast<double>(hold_ms) / 0.999;
    const double closer_begins_ms = static_cast<double>(hold_ms + margin_ms(hold_ms)) / 1.001;
    EXPECT_GT(closer_begins_ms - owner_ends_ms, 249) << hold_ms;
  }
}

TEST_F(CloserTest, a_renewal_that_it_has_missed_keeps_the_shift_open) {
  look(0);
  renew(a_, 4'000);
  close(5'260);
  EXPECT_TRUE(is_open("A"));
  EXPECT_EQ(closer_.next_ms(), 10'520);
}

TEST_F(CloserTest, machines_that_die_together_are_closed_together) {
  look(0);
  open("B");
  look(500);
  Tenure c = open("C");
  look(600);
  renew(c, 4'000);
  look(4'000);
  close(5'260);
  EXPECT_TRUE(is_open("A"));
  close(5'760);
  EXPECT_FALSE(is_open("A") || is_open("B"));
  EXPECT_TRUE(is_open("C"));
}

TEST_F(CloserTest, an_old_view_does_not_close_the_next_shift_of_the_machine) {
  look(0);
  apply(a_.closing());
  const Tenure next = open("A", 5'000);
  close(5'260);
  EXPECT_TRUE(is_open("A"));
  EXPECT_TRUE(closer_.knows(next.shift()));
}

}  // namespace
}  // namespace clus::runner::test

#include "node/site/site_clock.hpp"

#include <gtest/gtest.h>

namespace clus::node {
namespace {

constexpr Millis kFiveMinutes = 300'000;

class SiteClockTest : public testing::Test, private Clock {
 protected:
  Millis now() const override { return steady_ + set_; }

  // Returns by how much the site's time has moved.
  Millis lead_for(int seconds) {
    const Millis before = site_.now();
    for (int i = 0; i < seconds; ++i) {
      steady_ += 1'000;
      site_.lead();
    }
    return site_.now() - before;
  }

  Millis steady_ = 0, set_ = 1'000'000'000;
  SiteClock site_{*this, [this] { return steady_; }};
};

TEST_F(SiteClockTest, a_follower_ignores_its_own_clock) {
  site_.follow(5'000, 60'000);
  set_ += kFiveMinutes;
  steady_ += 7;
  EXPECT_EQ(site_.now(), 5'007);
  EXPECT_EQ(site_.utc_offset(), 60'000);
}

TEST_F(SiteClockTest, a_new_keeper_goes_on_without_a_step_and_reaches_its_own_time_at_last) {
  site_.follow(now() + kFiveMinutes, 0);
  EXPECT_EQ(lead_for(1), 999);
  lead_for(400'000);
  EXPECT_EQ(site_.now(), now());
}

TEST_F(SiteClockTest, does_not_step_when_the_clock_of_the_keeper_is_put_right) {
  site_.follow(now() + kFiveMinutes, 0);
  set_ += kFiveMinutes;
  EXPECT_EQ(lead_for(1), 1'000);
}

TEST_F(SiteClockTest, steps_with_a_keeper_whose_clock_is_set_or_far_off) {
  set_ -= kFiveMinutes;
  EXPECT_EQ(lead_for(1), 1'000 - kFiveMinutes);
  site_.follow(0, 0);
  lead_for(1);
  EXPECT_EQ(site_.now(), now());
}

}  // namespace
}  // namespace clus::node

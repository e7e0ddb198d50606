#include "runner/network/lifetime.hpp"

#include <gtest/gtest.h>

namespace clus::runner::network {
namespace {

TEST(Lifetime, IsTheRestLessASecondRoundedDown) {
  EXPECT_EQ(lifetime_within(-5'000), 0U);
  EXPECT_EQ(lifetime_within(1'999), 0U);
  EXPECT_EQ(lifetime_within(2'000), 1U);
  EXPECT_EQ(lifetime_within(4'999), 3U);
  EXPECT_EQ(lifetime_within(6'000), 5U);
}

TEST(Lifetime, LeavesMoreRoomWhereTheKernelsTimerIsCoarse) {
  EXPECT_EQ(lifetime_within(20'000), 17U);
  EXPECT_LT(lifetime_within(INT64_MAX), 86'400U);  // never the kernel's "for ever"
}

TEST(Lifetime, IsTheLongestThatEndsInTime) {
  for (Millis rest_ms = 2'000; rest_ms < 300'000; rest_ms += 7) {
    ASSERT_LE(longest_life_ms(lifetime_within(rest_ms)), rest_ms);
    ASSERT_GE(longest_life_ms(lifetime_within(rest_ms) + 1), rest_ms);
  }
}

}  // namespace
}  // namespace clus::runner::network

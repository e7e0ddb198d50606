#include "base/following_clock.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <thread>

namespace clus {
namespace {

TEST(FollowingClock, shows_the_time_of_the_system_until_its_source_answers) {
  std::optional<ClockSetting> setting;
  const FollowingClock clock([&] { return setting; });
  const Millis before = SystemClock().now();
  EXPECT_GE(clock.now(), before);
  setting = ClockSetting{-steady_ms(), 60'000};
  EXPECT_LT(clock.now(), 3'600'000);
  setting.reset();
  EXPECT_EQ(clock.utc_offset(), 60'000);
}

TEST(FollowingClock, is_not_set_back_by_a_slow_answer) {
  ClockSetting setting{-steady_ms(), 0};
  const FollowingClock clock([&] { return setting; });
  const Millis before = clock.now();
  setting = {setting.ahead_of_steady_ms - 600'000, 60'000, 700'000};
  while (clock.utc_offset() == 0) std::this_thread::sleep_for(std::chrono::milliseconds(50));
  EXPECT_GE(clock.now(), before);
}

TEST(FollowingClock, believes_the_system_at_first_only_if_the_answer_permits_it) {
  const Millis before = SystemClock().now(), told = before - steady_ms() - 7'200'000;
  EXPECT_GE(FollowingClock([&] { return ClockSetting{told, 0, 8'000'000}; }).now(), before - 600'000);
  EXPECT_LT(FollowingClock([&] { return ClockSetting{told, 0, 7'000'000}; }).now(), before - 3'600'000);
}

TEST(TimeByAnswer, changes_only_what_the_answer_contradicts) {
  EXPECT_EQ(time_by_answer(1'000, 300, 1'250), 1'250);
  EXPECT_EQ(time_by_answer(1'000, 100, 1'250), 1'100);
  EXPECT_EQ(time_by_answer(1'000, 300, 900), 1'000);
}

TEST(ClockSetting, is_read_as_it_was_written_or_not_at_all) {
  EXPECT_EQ(to_text(*parse_clock_setting(to_text(ClockSetting{-5, 7}))), "-5 7\n");
  for (const char* text : {"", "5", "5 ", "x 7"}) EXPECT_FALSE(parse_clock_setting(text)) << text;
}

}  // namespace
}  // namespace clus

#include "base/guid.hpp"

#include <gtest/gtest.h>

#include <set>

namespace clus {
namespace {

struct StoppedClock final : Clock {
  Millis time = 0;
  Millis now() const override { return time; }
};

struct Ones final : Random {
  std::uint64_t next() override { return ~0ULL; }
};

TEST(Guid, has_the_time_the_version_and_the_variant_of_the_rfc) {
  StoppedClock clock;
  clock.time = 0x0123456789AB;
  Ones random;
  EXPECT_EQ(make_guid(clock, random), "01234567-89ab-7fff-bfff-ffffffffffff");
}

TEST(Guid, of_a_later_time_stands_behind_the_earlier_ones) {
  StoppedClock clock;
  SystemRandom random;
  std::string last;
  for (const Millis time : {0, 1, 255, 256, 65'536, 1'000'000'000}) {
    clock.time = time;
    const std::string next = make_guid(clock, random);
    EXPECT_LT(last, next);
    last = next;
  }
}

TEST(Guid, of_the_system_ascends_within_a_millisecond_also_when_its_counter_is_full) {
  StoppedClock clock;
  clock.time = 2'000'000'000;
  SystemRandom random;
  std::string last;
  for (int i = 0; i < 5'000; ++i) {
    const std::string next = make_guid(clock, random);
    ASSERT_LT(last, next);
    ASSERT_EQ(next[14], '7');
    last = next;
  }
}

TEST(Guid, of_the_system_ascends_also_when_its_numbers_are_drawn_in_advance) {
  StoppedClock clock;
  clock.time = 2'000'000'000;
  SystemRandom system;
  DrawnRandom drawn(system);
  std::string last;
  for (int i = 0; i < 100; ++i) {
    const std::string next = i % 2 == 0 ? make_guid(clock, drawn) : make_guid(clock, system);
    ASSERT_LT(last, next);
    last = next;
  }
}

TEST(Guid, of_the_system_follows_a_clock_that_is_set_back) {
  StoppedClock clock;
  SystemRandom random;
  clock.time = 0x0123456789AB;
  (void)make_guid(clock, random);
  clock.time = 0x012345670000;
  EXPECT_EQ(make_guid(clock, random).substr(0, 18), "01234567-0000-7000");
}

TEST(Guid, differs_from_others_of_the_same_time) {
  const StoppedClock clock;
  SystemRandom random;
  std::set<std::string> made;
  for (int i = 0; i < 1'000; ++i) made.insert(make_guid(clock, random));
  EXPECT_EQ(made.size(), 1'000U);
}

}  // namespace
}  // namespace clus

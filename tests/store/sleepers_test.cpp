// Many threads of a process wait for one store.
#include "store/sqlite/sleepers.hpp"

#include <gtest/gtest.h>

#include <array>
#include <atomic>
#include <thread>

namespace clus::store::test {
namespace {

// Four threads wait in the order of their numbers, for longer than any test may take.
class SleepersInLine : public testing::Test {
 protected:
  struct Sleeper {
    Sleepers::Place place;
    std::atomic<bool> cancelled{false};
    std::atomic<int> looks{0}, sleeps_on_page{0};
    std::thread thread;
  };

  SleepersInLine() {
    for (Sleeper& each : all_) {
      each.thread = std::thread([this, &each] { wait(each); });
      while (each.looks == 0) std::this_thread::yield();
    }
  }
  ~SleepersInLine() override {
    for (Sleeper& each : all_)
      if (each.thread.joinable()) cancel(each);
  }

  void wait(Sleeper& self) {
    int ticket = 0;
    const auto is_over = [&] {
      ++self.looks;
      ticket = wakes_;
      return self.cancelled || changed_;
    };
    line_.wait(self.place, 3'600'000, is_over, [&](std::int64_t) {
      ++self.sleeps_on_page;
      while (wakes_ == ticket) std::this_thread::sleep_for(std::chrono::milliseconds(1));
    });
  }

  void cancel(Sleeper& sleeper) {
    sleeper.cancelled = true;
    if (line_.nudge(sleeper.place)) ++wakes_;
    sleeper.thread.join();
  }

  Sleepers line_;
  std::atomic<int> wakes_{0};
  std::atomic<bool> changed_{false};
  std::array<Sleeper, 4> all_;
};

TEST_F(SleepersInLine, leave_without_waking_the_page_unless_they_are_the_first) {
  cancel(all_[2]);
  cancel(all_[3]);
  cancel(all_[1]);
  EXPECT_EQ(wakes_, 0);
  cancel(all_[0]);
  EXPECT_EQ(wakes_, 1);
}

TEST_F(SleepersInLine, leave_the_page_to_the_next_one_alone) {
  cancel(all_[1]);
  cancel(all_[0]);
  while (all_[2].sleeps_on_page == 0) std::this_thread::yield();
  EXPECT_EQ(all_[3].sleeps_on_page, 0);
}

TEST_F(SleepersInLine, all_wake_when_the_page_tells_of_a_change) {
  changed_ = true;
  ++wakes_;
  for (Sleeper& each : all_) each.thread.join();
  EXPECT_EQ(wakes_, 1);
}

TEST_F(SleepersInLine, leave_at_their_own_time_behind_one_that_stays) {
  Sleepers::Place place;
  line_.wait(
      place, 1, [] { return false; }, [](std::int64_t) { ADD_FAILURE() << "the page is taken"; });
}

}  // namespace
}  // namespace clus::store::test

#include "base/read_mostly_mutex.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <shared_mutex>
#include <thread>
#include <vector>

#include "base/sleep.hpp"

namespace clus {
namespace {

TEST(ReadMostlyMutex, readers_enter_together) {
  ReadMostlyMutex mutex;
  const std::shared_lock first(mutex);
  bool has_entered = false;
  std::thread([&] {
    const std::shared_lock second(mutex);
    has_entered = true;
  }).join();
  EXPECT_TRUE(has_entered);
}

template <template <class> class First, template <class> class Second>
void expect_second_to_wait() {
  ReadMostlyMutex mutex;
  std::atomic<bool> has_entered{false};
  First<ReadMostlyMutex> first(mutex);
  std::thread other([&] {
    const Second<ReadMostlyMutex> second(mutex);
    has_entered = true;
  });
  sleep_us(20'000);
  EXPECT_FALSE(has_entered);
  first.unlock();
  other.join();
  EXPECT_TRUE(has_entered);
}

TEST(ReadMostlyMutex, a_writer_waits_for_a_reader) { expect_second_to_wait<std::shared_lock, std::unique_lock>(); }
TEST(ReadMostlyMutex, a_reader_waits_for_a_writer) { expect_second_to_wait<std::unique_lock, std::shared_lock>(); }
TEST(ReadMostlyMutex, a_writer_waits_for_a_writer) { expect_second_to_wait<std::unique_lock, std::unique_lock>(); }

TEST(ReadMostlyMutex, no_change_is_lost_or_seen_half_made) {
  constexpr int kWorkers = 6, kRounds = 20'000, kReadsPerChange = 8;
  ReadMostlyMutex mutex;
  volatile int begun = 0, ended = 0;
  std::atomic<int> torn{0};
  const auto work = [&] {
    for (int round = 0; round < kRounds; ++round) {
      for (int read = 0; read < kReadsPerChange; ++read) {
        const std::shared_lock lock(mutex);
        const int before = ended;
        if (begun != before) ++torn;
      }
      const std::lock_guard lock(mutex);
      begun = begun + 1;
      ended = ended + 1;
    }
  };
  std::vector<std::thread> threads(kWorkers);
  for (std::thread& thread : threads) thread = std::thread(work);
  for (std::thread& thread : threads) thread.join();
  EXPECT_EQ(torn, 0);
  EXPECT_EQ(int{ended}, kWorkers * kRounds);
}

}  // namespace
}  // namespace clus

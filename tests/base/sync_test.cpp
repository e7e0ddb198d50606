#include "base/sync.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <shared_mutex>
#include <thread>
#include <vector>

#include "base/sleep.hpp"

namespace clus {
namespace {

TEST(SharedMutex, readers_enter_together) {
  SharedMutex mutex;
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
  SharedMutex mutex;
  std::atomic<bool> has_entered{false};
  First<SharedMutex> first(mutex);
  std::thread other([&] {
    const Second<SharedMutex> second(mutex);
    has_entered = true;
  });
  sleep_us(20'000);
  EXPECT_FALSE(has_entered);
  first.unlock();
  other.join();
  EXPECT_TRUE(has_entered);
}

TEST(SharedMutex, a_writer_waits_for_a_reader) { expect_second_to_wait<std::shared_lock, std::unique_lock>(); }
TEST(SharedMutex, a_reader_waits_for_a_writer) { expect_second_to_wait<std::unique_lock, std::shared_lock>(); }
TEST(SharedMutex, a_writer_waits_for_a_writer) { expect_second_to_wait<std::unique_lock, std::unique_lock>(); }

#if defined(__GLIBC__)
TEST(SharedMutex, a_waiting_writer_goes_before_new_readers) {
  SharedMutex mutex;
  std::shared_lock reading(mutex);
  std::thread writer([&] { const std::lock_guard writing(mutex); });
  std::thread([&] {
    while (std::shared_lock(mutex, std::try_to_lock)) sleep_us(100);
  }).join();
  reading.unlock();
  writer.join();
  EXPECT_TRUE(std::shared_lock(mutex, std::try_to_lock));
}
#endif

TEST(SharedMutex, no_change_is_lost_or_seen_half_made) {
  constexpr int kWorkers = 6, kRounds = 20'000, kReadsPerChange = 8;
  SharedMutex mutex;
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

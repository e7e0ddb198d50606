#include "store/sqlite/queue.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <thread>
#include <vector>

#include "../files.hpp"
#include "../time_enough.hpp"

namespace clus::store {
namespace {

using namespace std::chrono_literals;

constexpr int kLong_ms = 60'000;

class QueueTest : public testing::Test {
 protected:
  Queue queue() { return Queue(*page_, page_->writers); }
  bool try_lock() { return !locked_.exchange(true); }
  bool wait(int limit_ms = kLong_ms) {
    return queue().wait(limit_ms, [this] { return try_lock(); });
  }
  void unlock() {
    locked_ = false;
    queue().released();
  }
  void wait_until_queued(std::uint32_t waiters) {
    while (page_->writers.next - page_->writers.first != waiters) std::this_thread::sleep_for(1ms);
  }

  static File make(const std::string& path) {
    File file = File::create(path);
    file.write_at_start(std::string(SharedPage::kSize, '\0'));
    return file;
  }

  clus::test::Folder folder_;
  PageView page_{make(clus::test::utf8(folder_ / "revision"))};
  std::atomic<bool> locked_{false};
};

TEST_F(QueueTest, is_no_matter_while_nobody_waits) {
  for (int i = 0; i < 3; ++i) {
    ASSERT_TRUE(wait());
    unlock();
  }
  EXPECT_EQ(page_->writers.next, 0u);
}

TEST_F(QueueTest, serves_in_the_order_of_coming) {
  ASSERT_TRUE(wait());
  std::vector<int> served;
  std::vector<std::thread> waiters;
  for (int i = 0; i < 10; ++i) {
    waiters.emplace_back([&, i] {
      EXPECT_TRUE(wait());
      served.push_back(i);
      unlock();
    });
    wait_until_queued(static_cast<std::uint32_t>(i) + 1);
  }
  unlock();
  for (auto& waiter : waiters) waiter.join();
  EXPECT_EQ(served, (std::vector{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}));
}

TEST_F(QueueTest, in_line_lets_nobody_try_whose_turn_has_not_come) {
  int tries = 0;
  EXPECT_TRUE(queue().wait_in_line(kLong_ms, [&] {
    EXPECT_EQ(page_->writers.next - page_->writers.first, 1u) << "without a number, two could try at once";
    return ++tries == 3;
  }));
  EXPECT_EQ(page_->writers.next, page_->writers.first);
}

TEST_F(QueueTest, gives_up_when_nobody_gets_the_lock) {
  ASSERT_TRUE(wait());
  std::vector<std::thread> waiters;
  std::atomic<int> refused{0};
  for (int i = 0; i < 5; ++i) waiters.emplace_back([&] { refused += wait(50) ? 0 : 1; });
  for (auto& waiter : waiters) waiter.join();
  EXPECT_EQ(refused, 5);
  unlock();
  EXPECT_TRUE(wait()) << "they stand in nobody's way";
}

TEST_F(QueueTest, waits_longer_than_its_limit_while_others_are_served) {
  EXPECT_TRUE(clus::test::with_time_enough(100ms, [&](std::chrono::milliseconds turn) {
    EXPECT_TRUE(wait());
    std::atomic<int> served{0};
    std::vector<std::thread> waiters;
    for (int i = 0; i < 6; ++i) {
      waiters.emplace_back([&] {
        if (!wait(4 * static_cast<int>(turn.count()))) return;
        std::this_thread::sleep_for(turn);
        ++served;
        unlock();
      });
    }
    std::this_thread::sleep_for(turn);
    unlock();
    for (auto& waiter : waiters) waiter.join();
    return served == 6;  // the last one has waited for six turns
  }));
}

TEST_F(QueueTest, passes_over_those_who_have_died) {
  page_->writers.next += 3;  // they have taken their numbers, and were killed
  for (int i = 0; i < 2; ++i) {
    ASSERT_TRUE(wait());
    unlock();
  }
  EXPECT_EQ(page_->writers.next, page_->writers.first) << "the next ones need not wait for that";
}

TEST_F(QueueTest, lets_one_who_has_kept_its_turn_come_back_first) {
  Queue keeper(*page_, page_->writers, 1), other(*page_, page_->writers, 2);
  const auto attempt = [this] { return try_lock(); };
  ASSERT_TRUE(keeper.wait(kLong_ms, attempt));
  std::atomic<bool> served{false};
  std::thread waiter([&] {
    EXPECT_TRUE(other.wait(kLong_ms, attempt));
    served = true;
    locked_ = false;
    other.released();
  });
  wait_until_queued(1);
  locked_ = false;
  keeper.released_and_kept();
  ASSERT_TRUE(keeper.wait(kLong_ms, attempt));
  EXPECT_EQ(page_->writers.served, served ? 1u : 0u)
      << "only when this process was stopped for a while did the other get it";
  locked_ = false;
  keeper.released();
  waiter.join();
}

TEST_F(QueueTest, waits_only_for_a_moment_for_one_who_does_not_come_back) {
  Queue keeper(*page_, page_->writers, 1), other(*page_, page_->writers, 2);
  keeper.released_and_kept();
  EXPECT_TRUE(other.wait(kLong_ms, [this] { return try_lock(); }));
}

TEST_F(QueueTest, goes_on_with_whatever_numbers_it_finds) {
  page_->writers.first = 0xFFFF'FFFF;  // numbers go round
  page_->writers.next = 7;
  ASSERT_TRUE(wait());
  unlock();
  page_->writers.first = 1'000'000;  // ahead of the next
  page_->writers.next = 5;
  ASSERT_TRUE(wait());
  std::thread other([&] {
    EXPECT_TRUE(wait());
    unlock();
  });
  std::this_thread::sleep_for(10ms);
  unlock();
  other.join();
  EXPECT_EQ(page_->writers.next, page_->writers.first);
}

}  // namespace
}  // namespace clus::store

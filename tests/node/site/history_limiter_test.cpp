#include "node/site/history_limiter.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <deque>
#include <numeric>
#include <random>

namespace clus::node {
namespace {

class Proposals final : public store::Store {
 public:
  Result<store::TxnResult> txn(const store::Txn&) override {
    ++count;
    return store::TxnResult{};
  }
  Result<store::RangeResult> range(const store::Range&, store::Revision) override { return Error::InternalError; }
  Result<std::unique_ptr<store::Watch>> watch(store::Bytes, store::Bytes, store::Revision) override {
    return Error::InternalError;
  }
  Status compact(store::Revision revision) override {
    compacted.push_back(revision);
    return {};
  }
  std::uint64_t change_count() const noexcept override { return 0; }

  std::atomic<std::size_t> count = 0;
  std::vector<store::Revision> compacted;
};

TEST(HistoryLimiter, adds_nothing_to_small_changes_or_to_a_few_large_ones) {
  Proposals etcd;
  HistoryLimiter limiter(etcd);
  for (int round = 0; round < 3; ++round) {
    limiter.thin_out(8 << 20);
    for (int change = 0; change < 2'000; ++change) limiter.thin_out(1'000);
  }
  EXPECT_EQ(etcd.count, 0U);
}

TEST(HistoryLimiter, drops_renewals_in_large_steps_and_sooner_under_a_small_quota) {
  Proposals etcd;
  HistoryLimiter limiter(etcd);
  for (store::Revision revision = 10; revision <= 125'000; revision += 10)
    ASSERT_TRUE(limiter.drop_renewals(revision, store::Kept().bytes));
  ASSERT_TRUE(limiter.drop_renewals(125'000, 1 << 20));
  EXPECT_EQ(etcd.compacted, (std::vector<store::Revision>{10'010, 20'020, 125'000 - 4'096}));
}

TEST(HistoryLimiter, keeps_any_six_thousand_changes_in_a_row_small) {
  constexpr std::size_t kHeld = 6'000;
  Proposals etcd;
  HistoryLimiter limiter(etcd);
  std::mt19937 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp)
  std::deque<std::int64_t> held;
  for (int change = 0; change < 200; ++change) {
    const std::int64_t bytes = std::int64_t{1} << (14 + random() % 10);
    limiter.thin_out(bytes);
    held.insert(held.end(), etcd.count.exchange(0), 0);
    held.push_back(bytes);
    while (held.size() > kHeld) held.pop_front();
    ASSERT_LE(std::accumulate(held.begin(), held.end(), std::int64_t{0}), 72 << 20) << "change " << change;
  }
}

TEST(HistoryLimiter, compacts_only_what_is_older_than_the_history_that_is_kept) {
  Proposals etcd;
  HistoryLimiter limiter(etcd);
  for (store::Revision revision = 1; revision <= 25; ++revision)
    ASSERT_TRUE(limiter.shorten_history(100 * revision, revision, 1'000));
  EXPECT_EQ(etcd.compacted, (std::vector<store::Revision>{1, 11}));
}

}  // namespace
}  // namespace clus::node

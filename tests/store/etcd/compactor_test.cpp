// What a Compactor makes of a store that forgets nothing by itself. tests/store/history_test.cpp has its limits.
#include "store/etcd/compactor.hpp"

#include <gtest/gtest.h>

#include "store/open.hpp"

namespace clus::store {
namespace {

class Compaction : public testing::Test {
 protected:
  void write(int count) {
    for (int i = 0; i < count; ++i) EXPECT_TRUE(store_.txn({.then = {Put{"a", Bytes(100, 'x')}}}));
  }
  Revision oldest() {
    for (Revision revision = 1;; ++revision) {
      if (store_.range({.key = "a"}, revision)) return revision;
    }
  }

  const Opened opened_ = open_memory({1'000'000, 1 << 30});
  Store& store_ = *opened_.store;
};

// A copy that has begun late: it has less history than the origin which it compacts.
class YoungCopy final : public Store {
 public:
  YoungCopy(Store& origin, Revision first) : origin_(origin), first_(first) {}

  Result<TxnResult> txn(const Txn& txn) override { return origin_.txn(txn); }
  Result<RangeResult> range(const Range& query, Revision at) override { return origin_.range(query, at); }
  Result<std::unique_ptr<Watch>> watch(Bytes key, Bytes end, Revision from) override {
    if (from < first_) return Error::InvalidData;
    return origin_.watch(std::move(key), std::move(end), from);
  }
  Status compact(Revision revision) override { return origin_.compact(revision); }
  std::uint64_t change_count() const noexcept override { return origin_.change_count(); }

 private:
  Store& origin_;
  const Revision first_;
};

TEST_F(Compaction, through_a_young_copy_leaves_the_origin_what_is_kept) {
  write(100);
  YoungCopy copy(store_, 99);
  ASSERT_TRUE(Compactor(copy, {}).run());
  EXPECT_EQ(oldest(), 1);
  ASSERT_TRUE(Compactor(copy, {50, 1'000'000}).run());
  EXPECT_EQ(oldest(), 51);
}

TEST_F(Compaction, follows_a_copy_that_has_trimmed_itself_to_the_limit) {
  write(100);
  YoungCopy copy(store_, 91);
  ASSERT_TRUE(Compactor(copy, {1'000, 2'100}).run());
  EXPECT_EQ(oldest(), 91);
}

TEST_F(Compaction, counts_what_was_there_before) {
  write(100);
  ASSERT_TRUE(Compactor(store_, {1'000, 2'010}).run());
  EXPECT_EQ(oldest(), 91) << "each change has 201 bytes";
  ASSERT_TRUE(Compactor(store_, {5, 1'000'000}).run());
  EXPECT_EQ(oldest(), 96);
}

TEST_F(Compaction, leaves_alone_what_is_kept) {
  write(50);
  ASSERT_TRUE(store_.compact(20));
  Compactor compactor(store_, {});
  ASSERT_TRUE(compactor.run());
  write(50);
  ASSERT_TRUE(compactor.run());
  EXPECT_EQ(oldest(), 20);
}

TEST_F(Compaction, begins_anew_after_somebody_else_has_compacted_more) {
  Compactor compactor(store_, {10, 1'000'000});
  ASSERT_TRUE(compactor.run());
  write(50);
  ASSERT_TRUE(store_.compact(51));
  EXPECT_EQ(compactor.run().error(), Error::InvalidData);
  write(50);
  ASSERT_TRUE(compactor.run());
  EXPECT_EQ(oldest(), 91);
}

}  // namespace
}  // namespace clus::store

#include "node/site/rebased_store.hpp"

#include <gtest/gtest.h>

#include "store/memory/memory_store.hpp"

namespace clus::node {
namespace {

class RebasedStores : public testing::Test {
 protected:
  static constexpr store::Revision kBase = 1'800'000'000'000'000;

  void SetUp() override {
    for (const char* value : {"first", "second"}) ASSERT_TRUE(store_->txn({.then = {store::Put{"key", value}}}));
  }
  bool holds(const store::Guard& guard) { return store_->txn({.guards = {guard}})->succeeded; }

  const std::unique_ptr<store::Store> store_ = rebase(store::make_memory_store(), kBase);
};

TEST_F(RebasedStores, show_every_revision_above_the_base) {
  const store::Kv first{"key", "first", kBase + 2, kBase + 2, 1}, second{"key", "second", kBase + 2, kBase + 3, 2};
  EXPECT_EQ(*store_->catch_up(), kBase + 3);
  EXPECT_EQ(store_->range({.key = "key"}, kBase + 2)->kvs, std::vector{first});
  const auto read = store_->txn({.then = {store::Range{.key = "key"}}});
  EXPECT_EQ(read->revision, kBase + 3);
  EXPECT_EQ(std::get<store::RangeResult>(read->responses.front()).kvs, std::vector{second});
  const auto batch = (*store_->watch("key", "", kBase + 3))->next(0);
  ASSERT_TRUE(batch);
  EXPECT_EQ(batch->revision, kBase + 3);
  EXPECT_EQ(batch->events.front().kv, second);
  EXPECT_EQ(batch->events.front().before, first);
}

TEST_F(RebasedStores, let_no_guard_of_an_earlier_history_hold) {
  EXPECT_TRUE(holds({.key = "key", .number = kBase + 3}));
  EXPECT_TRUE(holds({.key = "key", .target = store::Guard::Target::CreateRev, .number = kBase + 2}));
  EXPECT_TRUE(holds({.key = "key", .target = store::Guard::Target::Version, .number = 2}));
  EXPECT_TRUE(holds({.key = "missing", .number = 0}));
  EXPECT_FALSE(holds({.key = "key", .number = 3}));
  EXPECT_FALSE(holds({.key = "missing", .number = 3}));
  EXPECT_FALSE(holds({.key = "key", .cmp = store::Guard::Cmp::Lt, .number = 900}));
}

TEST_F(RebasedStores, take_an_earlier_history_for_compacted) {
  for (const store::Revision old : {store::Revision{3}, store::Revision{900}, kBase}) {
    EXPECT_EQ(store_->range({.key = "key"}, old).error(), Error::InvalidData);
    EXPECT_EQ((*store_->follow(old))->next(0).error(), Error::InvalidData);
    EXPECT_TRUE(store_->compact(old));
  }
  EXPECT_TRUE(store_->range({.key = "key"}, kBase + 2));
  EXPECT_TRUE(store_->compact(kBase + 3));
  EXPECT_EQ(store_->range({.key = "key"}, kBase + 2).error(), Error::InvalidData);
}

}  // namespace
}  // namespace clus::node

// Keys that stay out of a copy, although they move the revision of its origin.
#include <gtest/gtest.h>

#include <atomic>

#include "fixture.hpp"
#include "store/copy/page.hpp"
#include "store/rules.hpp"

namespace clus::store::test {
namespace {

class LeftOut : public testing::Test {
 protected:
  void start(const ReplicaOptions& options = {.left_out = "pulse/"}) {
    copy_.reset();
    replica_.reset();
    replica_ = follow(origin_, state_, options);
    copy_ = make_copy_store(state_, to(origin_));
  }
  Revision put(const Bytes& key) { return copy_->txn({.then = {Put{key, "v"}}})->revision; }
  Revision renew(int times) {
    for (int i = 1; i < times; ++i) EXPECT_TRUE(origin_.txn({.then = {Put{"pulse/n1", "v"}}}));
    return put("pulse/n1");
  }
  std::size_t rows() const { return copy_->range({Bytes(kNoEnd), Bytes(kNoEnd)})->count; }
  std::unique_ptr<Watch> watch_all() const { return *copy_->follow(copy_->range({"a"})->revision + 1); }

  const Folder folder_;
  const std::string state_ = state_in(folder_);
  const Opened opened_ = open_memory();
  Store& origin_ = *opened_.store;
  std::unique_ptr<Replica> replica_;
  std::unique_ptr<Store> copy_;
};

TEST_F(LeftOut, keys_move_the_copy_on_and_disturb_no_reader) {
  start();
  const Revision changed = put("a");
  renew(1);  // put() may return before its change has woken the readers; the next write cannot
  const CopyPageReader page(state_ + "/copy");
  const std::uint64_t count = copy_->change_count();
  const std::uint32_t ticket = page.ticket();
  const auto watch = watch_all();
  const Revision renewed = renew(3);
  EXPECT_EQ(replica_->revision(), renewed);
  EXPECT_EQ(rows(), 1U);
  EXPECT_EQ(copy_->change_count(), count);
  EXPECT_EQ(page.ticket(), ticket);
  EXPECT_EQ(watch->next(0).error(), Error::WaitTimeout);
  EXPECT_EQ(*copy_->catch_up(), changed);
  EXPECT_EQ(copy_->range({"a"}, renewed)->count, 1U);
  EXPECT_EQ(copy_->range({"a"}, renewed + 1).error(), Error::InvalidData);

  EXPECT_EQ(put("b"), renewed + 1);
  EXPECT_EQ(watch->next(0)->revision, renewed + 1);
  EXPECT_EQ(copy_->range({"b"})->kvs, origin_.range({"b"})->kvs);
  EXPECT_EQ(copy_->range({"b"}, renewed - 1)->count, 0U);
}

TEST_F(LeftOut, a_change_that_takes_all_the_history_reaches_watches_across_renewals) {
  start({.kept = {.bytes = 1'000}, .left_out = "pulse/"});
  put("a");
  const auto watch = watch_all();
  renew(3);
  const Revision large = copy_->txn({.then = {Put{"b", Bytes(std::size_t{5} << 20, 'v')}}})->revision;
  const auto batch = watch->next(0);
  ASSERT_TRUE(batch);
  EXPECT_EQ(batch->revision, large);
}

TEST_F(LeftOut, keys_are_taken_out_of_a_change_of_others_by_the_watch_and_through_the_daemon) {
  start();
  const auto watch = watch_all();
  for (Store* const way : {&origin_, &replica_->origin()}) {
    const auto store = make_copy_store(state_, to(*way));
    for (const Txn& txn : {Txn{.then = {Put{"pulse/n1", ""}, Put{"pulse/n2", ""}, Put{"shift", ""}}},
                           Txn{.then = {Delete{"pulse/n1"}, Delete{"shift"}}}}) {
      const Revision revision = store->txn(txn)->revision;
      const auto batch = watch->next(0);
      ASSERT_TRUE(batch);
      EXPECT_EQ(batch->revision, revision);
      EXPECT_EQ(batch->events.size(), 1U);
    }
    ASSERT_TRUE(store->txn({.then = {Delete{"pulse/n2"}}}));
    EXPECT_EQ(watch->next(0).error(), Error::WaitTimeout);
  }
  EXPECT_EQ(rows(), 0U);
}

TEST_F(LeftOut, keys_are_not_in_a_copy_that_begins_at_their_change) {
  ASSERT_TRUE(origin_.txn({.then = {Put{"a", ""}}}));
  ASSERT_TRUE(origin_.txn({.then = {Put{"pulse/n1", ""}}}));
  start();
  EXPECT_EQ(rows(), 1U);
  EXPECT_EQ((*copy_->follow(3))->next(0).error(), Error::WaitTimeout);
  EXPECT_EQ(put("b"), 4);
}

TEST_F(LeftOut, a_watch_outlives_a_restart_when_the_origin_has_forgotten_the_last_change) {
  start();
  put("a");
  const auto watch = watch_all();
  ASSERT_TRUE(origin_.compact(renew(10)));
  start();
  const Revision changed = put("b");
  const auto batch = watch->next(0);
  ASSERT_TRUE(batch);
  EXPECT_EQ(batch->revision, changed);
}

TEST_F(LeftOut, keys_do_not_count_as_history) {
  constexpr int kChanges = 300;  // enough for the copy to trim its log
  start({.kept = {.revisions = kChanges + 10}, .left_out = "pulse/"});
  const Revision first = put("a");
  for (int i = 0; i < kChanges; ++i) {
    renew(3);
    put("a");
  }
  EXPECT_TRUE(copy_->range({"a"}, first));
  for (int i = 0; i < kChanges; ++i) put("a");
  EXPECT_EQ(copy_->range({"a"}, first).error(), Error::InvalidData);
}

TEST_F(LeftOut, a_watch_that_has_missed_nothing_outlives_a_compaction) {
  start();
  put("a");
  const auto watch = watch_all();
  const Revision renewed = renew(5), changed = put("b");
  ASSERT_TRUE(replica_->origin().compact(renewed));
  const auto batch = watch->next(0);
  ASSERT_TRUE(batch);
  EXPECT_EQ(batch->revision, changed);
}

TEST_F(LeftOut, a_program_elsewhere_keeps_its_caches_also_after_it_has_seen_their_revision) {
  start();
  const Served served(*replica_, state_, *opened_.owners);
  const Opened remote = served.open();
  put("a");
  const Revision renewed = renew(3);
  ASSERT_EQ(remote.store->txn({.guards = {{.key = "a"}}, .then = {Put{"b", ""}}})->revision, renewed);
  const std::uint64_t count = remote.store->change_count();
  renew(3);
  EXPECT_EQ(remote.store->change_count(), count);
  EXPECT_EQ(remote.store->txn({.then = {Range{"a"}}})->revision, renewed);
  EXPECT_EQ(remote.store->range({"a"}, renewed)->count, 1U);
  put("b");
  EXPECT_NE(remote.store->change_count(), count);
}

TEST_F(LeftOut, a_watch_elsewhere_sleeps_through_them) {
  start();
  std::atomic<int> looks{0};
  const Served served(*replica_, state_, *opened_.owners, [&](const net::Request& request, net::Reply&) {
    looks += request.target == remote::WaitRequest::kTarget ? 1 : 0;
    return true;
  });
  const Opened remote = served.open();
  const auto watch = *remote.store->follow(put("a") + 1);
  const auto began = std::chrono::steady_clock::now();
  for (int i = 0; i < 20; ++i) {
    renew(1);
    EXPECT_EQ(watch->next(10).error(), Error::WaitTimeout);
  }
  EXPECT_LE(looks, 2 + (std::chrono::steady_clock::now() - began) / std::chrono::seconds(1)) << "one each second";
  put("b");
  EXPECT_TRUE(watch->next(kLongEnough_ms));
}

}  // namespace
}  // namespace clus::store::test

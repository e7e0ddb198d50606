// What the daemon does for a copy.
#include <filesystem>
#include <fstream>
#include <future>
#include <thread>

#include "../stores.hpp"
#include "line.hpp"

namespace clus::store::test {
namespace {

bool same(const Batch& a, const Batch& b) {
  return a.revision == b.revision && std::equal(a.events.begin(), a.events.end(), b.events.begin(), b.events.end(),
                                                [](const Event& one, const Event& two) {
                                                  return one.type == two.type && one.kv == two.kv &&
                                                         one.before == two.before;
                                                });
}

class Following : public testing::Test {
 protected:
  std::string state() const { return state_in(folder_); }
  void start(const ReplicaOptions& options = {}) { replica_ = follow(line_, state(), options); }
  void stop() { replica_.reset(); }

  void expect_copy_of(Store& origin) {
    const RangeResult all = read(origin, everything());
    ASSERT_TRUE(replica_->wait(all.revision, kLongEnough_ms));
    const RangeResult copied = read(*copy_, everything());
    EXPECT_EQ(copied.revision, all.revision);
    EXPECT_EQ(copied.kvs, all.kvs);
  }
  void expect_same_changes(Revision from) {
    const auto theirs = *origin_->watch(everything().key, everything().end, from);
    const auto ours = *copy_->watch(everything().key, everything().end, from);
    for (auto batch = theirs->next(0); batch; batch = theirs->next(0)) {
      const auto copied = ours->next(0);
      ASSERT_TRUE(copied) << "revision " << batch->revision;
      EXPECT_TRUE(same(*batch, *copied)) << "revision " << batch->revision;
    }
    EXPECT_EQ(ours->next(0).error(), Error::WaitTimeout);
  }
  void change_some(Store& store, int times = 30) {  // as many revisions
    for (int i = 0; i < times; ++i) {
      const std::string key = "k" + std::to_string(i % 7), value(static_cast<std::size_t>(i * 37 % 300), 'v');
      commit(store, {.then = {Put{key, value}, Delete{"x", "z"}, Put{"z" + std::to_string(i), ""}, Put{"k9", "same"}}});
      if (++i < times) commit(store, {.then = {Put{"y", value}, Delete{key, {}}, Put{"x", "again"}}});
    }
  }

  const Folder folder_;
  const std::unique_ptr<Store> origin_ = open_memory().store, other_ = open_memory().store;
  Line line_{*origin_};
  std::unique_ptr<Replica> replica_;
  const std::unique_ptr<Store> copy_ = make_copy_store(state(), to(line_));
};

TEST_F(Following, begins_with_all_keys_and_their_revisions) {
  change_some(*origin_);
  Txn many;
  for (int i = 0; i < 2'500; ++i) many.then.emplace_back(Put{"many/" + std::to_string(i), "v"});
  commit(*origin_, many);
  start();
  expect_copy_of(*origin_);
}

TEST_F(Following, has_the_same_changes_from_then_on) {
  change_some(*origin_);
  start();
  const Revision first = revision(*copy_);
  change_some(*origin_);            // which only the watch tells
  change_some(replica_->origin());  // which the daemon knows
  expect_copy_of(*origin_);
  expect_same_changes(first);
  EXPECT_EQ(get(*copy_, "k1", first), get(*origin_, "k1", first));
}

TEST_F(Following, knows_the_size_of_the_state_however_it_came_there) {
  const auto expect_size = [&] {
    expect_copy_of(*origin_);
    Size size;
    for (const Kv& kv : read(*origin_, everything()).kvs) size.add(kv.key.size(), kv.value.size());
    EXPECT_EQ(replica_->usage().state, size);
  };
  change_some(*origin_);
  start();
  expect_size();
  change_some(*origin_);
  change_some(replica_->origin(), 41);
  expect_size();
  stop();
  start();
  expect_size();
}

TEST_F(Following, goes_on_after_a_restart_where_it_stood) {
  change_some(*origin_);
  start();
  const Revision first = revision(*copy_);
  change_some(*origin_);
  expect_copy_of(*origin_);
  stop();
  change_some(*origin_);
  start();
  expect_copy_of(*origin_);
  expect_same_changes(first);
}

TEST_F(Following, begins_anew_when_the_origin_has_forgotten_what_comes_next) {
  change_some(*origin_);
  start();
  const auto watch = *copy_->watch("k1", {}, 0);
  change_some(*origin_);
  expect_copy_of(*origin_);
  stop();
  change_some(*origin_);
  ASSERT_TRUE(origin_->compact(revision(*origin_)));
  start();
  expect_copy_of(*origin_);
  EXPECT_EQ(watch->next(0).error(), Error::InvalidData);
  change_some(*origin_);
  expect_copy_of(*origin_);
}

TEST_F(Following, begins_anew_when_the_origin_went_back) {
  change_some(*origin_, 40);
  change_some(*other_, 20);
  start();
  const auto watch = *copy_->watch("k1", {}, 0);
  const auto count = copy_->change_count();
  line_.lead_to(*other_);
  while (replica_->revision() > revision(*other_)) std::this_thread::yield();
  expect_copy_of(*other_);
  EXPECT_GT(copy_->change_count(), count);
  EXPECT_EQ(watch->next(0).error(), Error::InvalidData);
  EXPECT_EQ(copy_->watch("k1", {}, 41).error(), Error::None);
  EXPECT_EQ((*copy_->watch("k1", {}, 41))->next(0).error(), Error::InvalidData) << "of before the origin went back";
}

TEST_F(Following, begins_anew_when_the_origin_went_back_and_has_moved_on_since) {
  change_some(*origin_, 20);
  start();
  stop();
  put(*other_, "another", "history");
  change_some(*other_, 30);
  line_.lead_to(*other_);
  start();
  expect_copy_of(*other_);
}

TEST_F(Following, notices_a_watch_that_has_fallen_silent) {
  change_some(*origin_, 20);
  start();
  put(*other_, "another", "history");
  change_some(*other_, 30);
  line_.lead_to(*other_);
  ASSERT_TRUE(replica_->wait(revision(*other_), kLongEnough_ms));
  expect_copy_of(*other_);
}

TEST_F(Following, begins_anew_for_an_origin_of_another_name) {
  change_some(*origin_);
  const Revision first = revision(*origin_);
  start({.origin = "one"});
  change_some(*origin_);
  expect_copy_of(*origin_);
  stop();
  start({.origin = "one"});
  expect_same_changes(first);
  stop();
  start({.origin = "two"});
  expect_copy_of(*origin_);
  EXPECT_EQ((*copy_->watch("a", {}, first))->next(0).error(), Error::InvalidData);
}

TEST_F(Following, is_for_one_daemon_at_a_time) {
  start();
  EXPECT_EQ(start_replica(line_, state()).error(), Error::Busy);
}

TEST_F(Following, fetches_a_damaged_copy_anew) {
  change_some(*origin_);
  start();
  stop();
  const std::string database = state() + "/cluster.db";
  std::filesystem::remove(database + "-wal");
  std::ofstream(database, std::ios::binary) << std::string(20'000, '?');
  start();
  expect_copy_of(*origin_);
}

TEST_F(Following, makes_a_deleted_folder_again) {
  change_some(*origin_);
  start();
  expect_copy_of(*origin_);
  std::filesystem::remove_all(state());
  change_some(*origin_);
  while (!std::filesystem::exists(state() + "/copy")) std::this_thread::yield();
  expect_copy_of(*origin_);
}

TEST_F(Following, forgets_what_it_is_not_to_keep) {
  start({.kept = {.revisions = 300}});
  for (int i = 0; i < 1'200; ++i) put(replica_->origin(), "a", std::to_string(i));
  EXPECT_EQ((*copy_->watch("a", {}, 2))->next(0).error(), Error::InvalidData);
  EXPECT_TRUE((*copy_->watch("a", {}, 1'000))->next(0));
}

TEST_F(Following, has_no_current_copy_while_it_is_cut_off) {
  change_some(*origin_);
  start();
  const auto watch = *copy_->watch("later", {}, 0);
  const auto count = copy_->change_count();
  line_.cut();
  put(*origin_, "later", "1");
  while (replica_->wait(1, 0)) std::this_thread::yield();
  const auto unknown = copy_->change_count();
  EXPECT_GT(unknown, count);
  EXPECT_GT(copy_->change_count(), unknown);
  const auto at_once = [](auto body) { return std::async(std::launch::async, body); };  // each waits for some seconds
  auto range = at_once([&] { return copy_->range({.key = "later"}).error(); });
  auto txn = at_once([&] { return copy_->txn({.then = {Range{.key = "later"}}}).error(); });
  auto another = at_once([&] { return copy_->watch("later", {}, 0).error(); });
  EXPECT_EQ(watch->next(0).error(), Error::Unavailable);
  EXPECT_EQ(range.get(), Error::Unavailable);
  EXPECT_EQ(txn.get(), Error::Unavailable);
  EXPECT_EQ(another.get(), Error::Unavailable);
  line_.heal();
  ASSERT_TRUE(replica_->wait(1, kLongEnough_ms));  // after so long nobody waits for it any more
  const auto batch = watch->next(kLongEnough_ms);
  ASSERT_TRUE(batch);
  EXPECT_EQ(batch->events.at(0).kv.value, "1");
  EXPECT_EQ(get(*copy_, "later")->value, "1");
  EXPECT_GT(copy_->change_count(), unknown);
  EXPECT_EQ(copy_->change_count(), copy_->change_count());
}

}  // namespace
}  // namespace clus::store::test

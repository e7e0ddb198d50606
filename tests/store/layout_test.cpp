// Large values cost only those who read them, whichever library has stored them.
#include <optional>

#include "faulty_vfs.hpp"
#include "store/sqlite/layout.hpp"
#include "store/sqlite/snapshot.hpp"
#include "stores.hpp"

namespace clus::store::test {
namespace {

class Layout : public testing::Test {
 protected:
  static constexpr int kPagesOfLarge = 64;

  Layout() {
    Txn txn;
    for (int i = 0; i < 50; ++i) txn.then.emplace_back(Put{"small/" + std::to_string(i), Bytes(200, 's')});
    commit(*open().store, txn);
    older_.emplace(database(), platform_vfs(), 60'000);
  }

  Opened open() { return *open_sqlite(state_in(folder_), {.vfs = FaultyVfs::kName}); }
  std::string database() const { return StateFolder(state_in(folder_)).database(); }
  static Bytes large() { return Bytes(std::size_t{kPagesOfLarge} * 4'096, 'l'); }

  // By statements that were prepared at the start, and without a thought of the layout.
  void put_as_released(const Bytes& key, const Bytes& value) {
    ASSERT_TRUE(older_->try_begin(false));
    Transaction transaction = older_->begun();
    const LogMark last = older_->last();
    BatchWriter batch;
    older_->put(key, value, last.revision + 1, {}, batch);
    older_->append(last, batch);
    transaction.commit();
  }

  bool is_indexed() const {
    Database file(database(), Database::Missing::Fail, platform_vfs(), 60'000);
    return file.number("SELECT count(*) FROM sqlite_master WHERE type = 'index'") == 1;
  }

  int pages_read_for(const Range& query) {
    constexpr int kPlenty = 1'000'000;
    Reader reader(database(), FaultyVfs::kName, 60'000);
    vfs_.reads_left = kPlenty;
    EXPECT_GT(reader.select(query, 0).count, 0U);
    return kPlenty - vfs_.reads_left.exchange(-1);
  }

  FaultyVfs vfs_;
  const Folder folder_;
  std::optional<Writer> older_;
};

TEST_F(Layout, stays_packed_while_values_are_small_however_large_a_transaction_is) {
  const Opened opened = open();
  commit(*opened.store, {.then = {Put{"a", Bytes(kLargeValue - 1, 'a')}, Put{"b", Bytes(kLargeValue - 1, 'b')}}});
  put_as_released("c", Bytes(kLargeValue - 1, 'c'));
  put(*opened.store, "d", "");
  open();
  EXPECT_FALSE(is_indexed());
}

TEST_F(Layout, lets_a_search_pass_a_large_value_without_reading_it) {
  put_as_released("small/25/large", large());
  ASSERT_GE(pages_read_for({.key = "small/25"}), kPagesOfLarge);
  open();
  EXPECT_LT(pages_read_for({.key = "small/25"}), 10);
}

TEST_F(Layout, changes_with_the_first_large_value_and_keeps_rows_and_history) {
  const Opened opened = open();
  const Revision before = put(*opened.store, "small/1", "again");
  const auto rows = read(*opened.store, everything()).kvs;
  const auto watch = *opened.store->watch("large", "", 0);
  EXPECT_EQ(put(*opened.store, "large", large()), before + 1);
  EXPECT_TRUE(is_indexed());
  EXPECT_EQ(revision(*opened.store), before + 1);
  EXPECT_TRUE(read(*opened.store, below("small/")).kvs == rows);
  EXPECT_TRUE(read(*opened.store, everything(), before).kvs == rows);
  EXPECT_TRUE(watch->next(0)->events.at(0).kv.value == large());
}

TEST_F(Layout, changes_at_the_next_write_after_an_older_library_has_stored_a_large_value) {
  const Opened opened = open();
  put_as_released("large", large());
  put_as_released("other", "");
  put(*opened.store, "small/1", "again");
  EXPECT_TRUE(is_indexed());
}

TEST_F(Layout, changes_for_a_large_value_that_the_log_has_forgotten) {
  put_as_released("large", large());
  put_as_released("other", "");
  older_->forget_before(older_->newest());
  open();
  EXPECT_TRUE(is_indexed());
}

TEST_F(Layout, takes_the_statements_that_others_have_prepared_before_it_changed) {
  const Opened opened = open();
  put(*opened.store, "large", large());
  put_as_released("small/1", "again");
  put_as_released("new", "value");
  EXPECT_EQ(older_->select(everything(), 0).count, 52U);
  const Opened later = open();
  EXPECT_EQ(get(*later.store, "small/1")->version, 2);
  EXPECT_EQ(get(*later.store, "new")->value, "value");
}

TEST_F(Layout, stays_and_fails_no_call_when_the_disk_gets_full_while_it_changes) {
  put_as_released("large", large());
  const auto rows = older_->select(everything(), 0).kvs;
  int failures = 0;
  for (int writes = 0; !is_indexed() && writes < 1'000; writes += 23, ++failures) {
    vfs_.writes_left = writes;
    const auto opened = open_sqlite(state_in(folder_), {.vfs = FaultyVfs::kName});
    vfs_.heal();
    ASSERT_EQ(opened.error(), Error::None) << "at write " << writes;
    EXPECT_TRUE(read(*opened->store, everything()).kvs == rows) << "at write " << writes;
  }
  EXPECT_GT(failures, 3);
  EXPECT_TRUE(is_indexed());
}

TEST_F(Layout, counts_as_changed_if_another_program_has_changed_it_first) {
  put(*open().store, "large", large());
  Database late(database(), Database::Missing::Fail, platform_vfs(), 60'000);
  EXPECT_TRUE(make_indexed(late));
}

TEST_F(Layout, is_read_by_who_may_not_write) {
  put(*open().store, "large", large());
  older_.reset();
  EXPECT_EQ(read(*read_snapshot(StateFolder(state_in(folder_))), everything()).count, 51U);
}

TEST_F(Layout, lets_keys_be_listed_and_counted_without_reading_their_values) {
  put(*open().store, "small/9/large", large());
  const Bytes end = prefix_end("small/");
  EXPECT_LT(pages_read_for({.key = "small/", .end = end, .keys_only = true}), kPagesOfLarge / 2);
  EXPECT_LT(pages_read_for({.key = "small/", .end = end, .count_only = true}), kPagesOfLarge / 2);
  EXPECT_LT(pages_read_for({.key = "small/", .end = end, .limit = 1}), kPagesOfLarge / 2);
}

}  // namespace
}  // namespace clus::store::test

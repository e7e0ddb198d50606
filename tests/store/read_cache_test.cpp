// What is kept of reads: that it is true for as long as it is used, and that nothing is read again that is known.
#include "store/sqlite/read_cache.hpp"

#include <memory>

#include "faulty_vfs.hpp"
#include "store/sqlite/sqlite_store.hpp"
#include "stores.hpp"

namespace clus::store::test {
namespace {

Kv stored(const Bytes& key, const Bytes& value, Revision create_rev = 2, Revision mod_rev = 2, std::int64_t version = 1) {
  return {key, value, create_rev, mod_rev, version};
}

// A cache that has read at revision 10 and count 100.
class ReadCacheTest : public testing::Test {
 protected:
  static constexpr std::uint64_t kCount = 100;
  static constexpr Revision kRevision = 10;

  void keep(const Range& query, std::vector<Kv> kvs, std::uint64_t count = kCount, Revision revision = kRevision) {
    RangeResult found{std::move(kvs), 0, false, revision};
    found.count = found.kvs.size();
    cache_.keep({query}, {true, revision, {found}}, count);
  }
  void keep_key(const Kv& kv) { keep({.key = kv.key}, {kv}); }

  // The answer to one question; none when it is not known.
  std::optional<RangeResult> ask(const Range& query, std::uint64_t count = kCount) const {
    TxnResult result;
    if (!cache_.answer({query}, count, result)) return std::nullopt;
    EXPECT_TRUE(result.succeeded);
    const auto& found = std::get<RangeResult>(result.responses.at(0));
    EXPECT_EQ(result.revision, found.revision);
    return found;
  }
  // "a=1 2/11/2", with revisions and version; "none": there is no such key; "?": it is not known.
  std::string told(const Bytes& key, std::uint64_t count = kCount) const {
    const auto found = ask({.key = key}, count);
    if (!found) return "?";
    if (found->kvs.empty()) return "none";
    const Kv& kv = found->kvs.at(0);
    return kv.key + "=" + kv.value + " " + std::to_string(kv.create_rev) + "/" + std::to_string(kv.mod_rev) + "/" +
           std::to_string(kv.version);
  }
  // Our own next transaction, with nobody else about.
  void change(const std::vector<Op>& changes) { cache_.follow(changes, kRevision + 1, kCount, {kCount, kCount + 1}); }

  ReadCache cache_;
};

TEST_F(ReadCacheTest, answers_what_was_read_while_the_count_stands_still) {
  EXPECT_EQ(told("a"), "?");
  keep_key(stored("a", "1"));
  keep({.key = "b"}, {});
  keep({.key = "c", .end = "f", .limit = 2}, {stored("d", "4")});
  EXPECT_EQ(told("a"), "a=1 2/2/1");
  EXPECT_EQ(told("b"), "none");
  EXPECT_EQ(keys_of(*ask({.key = "c", .end = "f", .limit = 2})), "d");
  EXPECT_EQ(ask({.key = "c", .end = "f", .limit = 2})->revision, kRevision);
  EXPECT_FALSE(ask({.key = "c", .end = "f", .limit = 1})) << "another question";
  EXPECT_FALSE(ask({.key = "c", .end = "f", .limit = 2, .keys_only = true}));
  EXPECT_EQ(told("a", kCount + 1), "?");
  EXPECT_FALSE(ask({.key = "c", .end = "f", .limit = 2}, kCount + 1));
}

TEST_F(ReadCacheTest, follows_puts_in_any_order_among_keys_that_it_does_not_know) {
  for (const char* key : {"b", "d", "e", "g", "h"}) keep_key(stored(key, "old"));
  std::vector<Op> puts;
  for (const char* key : {"a", "aa", "b", "c", "h", "i", "j", "d", "e", "f"}) puts.emplace_back(Put{key, "new"});
  change(puts);
  for (const Bytes key : {"b", "d", "e", "h"}) EXPECT_EQ(told(key, kCount + 1), key + "=new 2/11/2");
  EXPECT_EQ(told("g", kCount + 1), "g=old 2/2/1");
  EXPECT_EQ(told("c", kCount + 1), "?");
}

TEST_F(ReadCacheTest, answers_neighbours_and_others_together) {
  for (const char* key : {"a", "b", "c", "e"}) keep_key(stored(key, key));
  TxnResult result;
  ASSERT_TRUE(cache_.answer({Range{"b"}, Range{"c"}, Range{"a"}, Range{"e"}, Range{"e"}}, kCount, result));
  Bytes values;
  for (const Response& each : result.responses) values += std::get<RangeResult>(each).kvs.at(0).value;
  EXPECT_EQ(values, "bcaee");
  EXPECT_FALSE(cache_.answer({Range{"c"}, Range{"d"}}, kCount, result));
}

TEST_F(ReadCacheTest, tells_a_writer_what_it_replaces_at_the_revision_that_it_has_found) {
  keep_key(stored("a", "1"));
  keep({.key = "b"}, {});
  const KnownRow a = cache_.find("a", kRevision, kCount), b = cache_.find("b", kRevision, kCount);
  EXPECT_TRUE(a.is_known && b.is_known);
  EXPECT_EQ(a.kv, stored("a", "1"));
  EXPECT_FALSE(b.kv);
  EXPECT_FALSE(cache_.find("c", kRevision, kCount).is_known);
  EXPECT_FALSE(cache_.find("a", kRevision + 1, kCount).is_known) << "a writer that has died before it could say so";
  EXPECT_FALSE(cache_.find("a", kRevision, kCount + 1).is_known);
}

TEST_F(ReadCacheTest, answers_all_questions_or_none) {
  keep_key(stored("a", "1"));
  TxnResult result;
  EXPECT_FALSE(cache_.answer({Range{.key = "a"}, Range{.key = "z"}}, kCount, result));
  EXPECT_TRUE(result.responses.empty());
  EXPECT_TRUE(cache_.answer({Range{.key = "a"}, Range{.key = "a"}}, kCount, result));
  EXPECT_EQ(result.responses.size(), 2u);
}

TEST_F(ReadCacheTest, answers_by_the_rules_of_a_range) {
  keep_key(stored("a", "1"));
  EXPECT_EQ(ask({.key = "a", .keys_only = true})->kvs.at(0), (Kv{"a", "", 2, 2, 1}));
  const auto counted = ask({.key = "a", .count_only = true});
  EXPECT_EQ(counted->count, 1u);
  EXPECT_TRUE(counted->kvs.empty());
  keep({.key = "b", .keys_only = true}, {stored("b", "")});
  keep({.key = "c", .count_only = true}, {});
  EXPECT_EQ(told("b"), "?") << "its value was not read";
  EXPECT_EQ(told("c"), "?");
  keep({.key = "d", .keys_only = true}, {});
  EXPECT_EQ(told("d"), "none");
}

TEST_F(ReadCacheTest, follows_what_this_process_changes) {
  keep_key(stored("changed", "1", 3, 7, 4));
  keep_key(stored("deleted", "1"));
  keep_key(stored("rest", "1"));
  keep({.key = "made"}, {});
  keep({.key = "range/", .end = "range0"}, {stored("range/x", "1")});
  keep({.key = "other/", .end = "other0"}, {stored("other/x", "1")});
  change({Put{"changed", "2"}, Put{"made", "1"}, Delete{"deleted", {}}, Put{"unknown", "1"}, Put{"range/y", "1"}});
  const std::uint64_t now = kCount + 1;
  EXPECT_EQ(told("changed", now), "changed=2 3/11/5");
  EXPECT_EQ(told("made", now), "made=1 11/11/1");
  EXPECT_EQ(told("deleted", now), "none");
  EXPECT_EQ(told("rest", now), "rest=1 2/2/1");
  EXPECT_EQ(told("unknown", now), "?");
  EXPECT_FALSE(ask({.key = "range/", .end = "range0"}, now));
  EXPECT_EQ(keys_of(*ask({.key = "other/", .end = "other0"}, now)), "other/x");
  EXPECT_EQ(ask({.key = "other/", .end = "other0"}, now)->revision, kRevision + 1);
  EXPECT_EQ(told("rest"), "?") << "the count from before";
}

TEST_F(ReadCacheTest, follows_what_is_deleted_with_a_range) {
  for (const char* key : {"a", "b", "bb", "c"}) keep_key(stored(key, "1"));
  keep({.key = "b", .end = "c"}, {stored("b", "1"), stored("bb", "1")});
  change({Delete{"b", "c"}});
  EXPECT_EQ(told("a", kCount + 1), "a=1 2/2/1");
  EXPECT_EQ(told("b", kCount + 1), "none");
  EXPECT_EQ(told("bb", kCount + 1), "none");
  EXPECT_EQ(told("c", kCount + 1), "c=1 2/2/1");
  EXPECT_FALSE(ask({.key = "b", .end = "c"}, kCount + 1));
  cache_.follow({Delete{"c", Bytes(1, '\0')}, Put{"b", "2"}}, kRevision + 2, kCount + 1, {kCount + 1, kCount + 2});
  EXPECT_EQ(told("c", kCount + 2), "none");
  EXPECT_EQ(told("b", kCount + 2), "b=2 12/12/1");
}

// Whoever else has been there: a revision that we have not seen, a count that moved before or while we committed.
TEST_F(ReadCacheTest, follows_only_when_nobody_else_came_in_between) {
  const struct { Revision revision; std::uint64_t count; RevisionPage::Move moved; } kOthers[] = {
      {kRevision + 2, kCount, {kCount, kCount + 2}},
      {kRevision + 1, kCount + 1, {kCount + 1, kCount + 2}},
      {kRevision + 1, kCount, {kCount + 1, kCount + 2}},
  };
  for (const auto& [revision, count, moved] : kOthers) {
    keep_key(stored("a", "1"));
    ASSERT_EQ(told("a"), "a=1 2/2/1");
    cache_.follow({Put{"a", "2"}}, revision, count, moved);
    for (std::uint64_t any = kCount; any < kCount + 4; ++any) EXPECT_EQ(told("a", any), "?") << any;
    std::destroy_at(&cache_);
    std::construct_at(&cache_);
  }
}

TEST_F(ReadCacheTest, takes_no_answers_of_before_its_own_change) {
  keep_key(stored("a", "1"));
  change({Put{"a", "2"}});
  keep({.key = "b"}, {stored("b", "old")});       // read by another thread, before, and told late
  EXPECT_EQ(told("a", kCount + 1), "a=2 2/11/2");
  EXPECT_EQ(told("b", kCount + 1), "?");
  EXPECT_EQ(told("b"), "?");
}

TEST_F(ReadCacheTest, begins_anew_with_what_is_read_later) {
  keep_key(stored("a", "1"));
  keep({.key = "b"}, {stored("b", "1")}, kCount + 5, kRevision + 3);
  EXPECT_EQ(told("b", kCount + 5), "b=1 2/2/1");
  EXPECT_EQ(told("a", kCount + 5), "?");
}

TEST_F(ReadCacheTest, keeps_no_large_answers_and_no_large_changes) {
  keep_key(stored("large", Bytes(100'000, 'x')));
  keep({.key = "r", .end = "s"}, {stored("r", Bytes(100'000, 'x'))});
  EXPECT_EQ(told("large"), "?");
  EXPECT_FALSE(ask({.key = "r", .end = "s"}));
  keep_key(stored("grows", "1"));
  keep_key(stored("rest", "1"));
  change({Put{"grows", Bytes(100'000, 'x')}});
  EXPECT_EQ(told("grows", kCount + 1), "?");
  EXPECT_EQ(told("rest", kCount + 1), "rest=1 2/2/1");
  std::vector<Op> many;
  for (int i = 0; i < 1'000; ++i) many.emplace_back(Put{"many/" + std::to_string(i), ""});
  cache_.follow(many, kRevision + 2, kCount + 1, {kCount + 1, kCount + 2});
  EXPECT_EQ(told("rest", kCount + 2), "?");
}

TEST_F(ReadCacheTest, holds_some_thousand_rows_over_a_change_of_many_of_them) {
  const auto key = [](int i) { return "key/" + std::to_string(i); };
  for (int i = 0; i < 3'000; ++i) keep_key(stored(key(i), Bytes(300, 'x')));
  keep({.key = "key/", .end = "key/1"}, {stored(key(0), Bytes(300, 'x'))});
  std::vector<Op> many;
  many.reserve(500);
  for (int i = 0; i < 500; ++i) many.emplace_back(Put{key(i), "new"});
  change(many);
  EXPECT_EQ(told(key(0), kCount + 1), "key/0=new 2/11/2");
  EXPECT_NE(told(key(2'999), kCount + 1), "?");
  EXPECT_FALSE(ask({.key = "key/", .end = "key/1"}, kCount + 1));
}

TEST_F(ReadCacheTest, keeps_a_bounded_number_of_answers) {
  std::size_t known = 0;
  for (int i = 0; i < 5'000; ++i) keep_key(stored("key/" + std::to_string(i), Bytes(1'000, 'x')));
  for (int i = 0; i < 5'000; ++i) known += ask({.key = "key/" + std::to_string(i)}).has_value();
  EXPECT_LT(known, 2'200u);
  EXPECT_NE(told("key/4999"), "?");
  for (int i = 0; i < 100; ++i) keep({.key = "r" + std::to_string(i), .end = "s"}, {});
  known = 0;
  for (int i = 0; i < 100; ++i) known += ask({.key = "r" + std::to_string(i), .end = "s"}).has_value();
  EXPECT_LT(known, 20u);
  EXPECT_TRUE(ask({.key = "r99", .end = "s"}));
}

// ---- in the store ---------------------------------------------------------------------------------------------------

class KnownReads : public testing::Test {
 protected:
  // Every read of a file fails from here on.
  void cut_off() { vfs_.reads_left = 0; }

  FaultyVfs vfs_;
  Folder folder_;
  const Opened opened_ = *open_sqlite(state_in(folder_), {.vfs = FaultyVfs::kName});
  Store& store_ = *opened_.store;
};

TEST_F(KnownReads, touch_no_file_also_after_own_changes) {
  put(store_, "a", "1");
  EXPECT_EQ(get(store_, "a")->value, "1");
  EXPECT_FALSE(get(store_, "b"));
  EXPECT_EQ(keys_of(read(store_, {.key = "x", .end = "z"})), "");
  commit(store_, {.then = {Put{"a", "2"}, Put{"b", "1"}}});
  cut_off();
  EXPECT_EQ(*get(store_, "a"), (Kv{"a", "2", 2, 3, 2}));
  EXPECT_EQ(*get(store_, "b"), (Kv{"b", "1", 3, 3, 1}));
  EXPECT_EQ(read(store_, {.key = "x", .end = "z"}).revision, 3);
  EXPECT_EQ(vfs_.met, 0);
}

TEST_F(KnownReads, include_the_pages_that_this_process_has_written) {
  put(store_, "a", "1");
  cut_off();
  EXPECT_EQ(keys_of(read(store_, {.key = "a", .end = "z"})), "a");
  EXPECT_EQ(vfs_.met, 0);
}

TEST_F(KnownReads, are_none_once_another_has_changed_something) {
  put(store_, "a", "1");
  EXPECT_EQ(get(store_, "a")->value, "1");
  const Opened other = *open_sqlite(state_in(folder_));
  put(*other.store, "a", "2");
  EXPECT_EQ(get(store_, "a")->value, "2");
  put(*other.store, "b", "2");
  cut_off();
  EXPECT_EQ(store_.range({.key = "a"}).error(), Error::ReadFault);
}

TEST_F(KnownReads, do_not_answer_guards_nor_the_past) {
  put(store_, "a", "1");
  put(store_, "a", "2");
  EXPECT_EQ(get(store_, "a")->value, "2");
  EXPECT_EQ(get(store_, "a", 2)->value, "1");
  const Txn guarded{.guards = {Guard{.key = "a", .cmp = Guard::Cmp::Eq, .number = 2}},
                    .then = {Range{.key = "a"}},
                    .otherwise = {Range{.key = "b"}}};
  const auto result = store_.txn(guarded);
  ASSERT_TRUE(result);
  EXPECT_FALSE(result->succeeded);
  EXPECT_TRUE(std::get<RangeResult>(result->responses.at(0)).kvs.empty());
}

}  // namespace
}  // namespace clus::store::test

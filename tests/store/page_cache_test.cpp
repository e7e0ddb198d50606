// The mapping of page numbers to keys avoids high keys, and keeps the contract of SQLite's page cache.
#include "store/sqlite/page_cache.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "store/sqlite/database.hpp"
#include "store/sqlite/vfs.hpp"
#include "stores.hpp"

#if !defined(CLUS_SYSTEM_SQLITE)
namespace clus::store::test {
namespace {

constexpr unsigned kLockBytePage = 262'145;
using Pages = std::vector<unsigned>;

decltype(sqlite3_pcache_methods2::xRekey) g_builtin_rekey;
Pages g_new_keys;

void record_rekey(sqlite3_pcache* cache, sqlite3_pcache_page* entry, unsigned from, unsigned to) {
  g_new_keys.push_back(to);
  g_builtin_rekey(cache, entry, from, to);
}

// Shuts SQLite down, and gives it its built-in cache again. Returns the methods of that cache.
sqlite3_pcache_methods2 reset_cache() {
  sqlite3_shutdown();
  sqlite3_pcache_methods2 methods{};
  sqlite3_config(SQLITE_CONFIG_PCACHE2, &methods);
  sqlite3_config(SQLITE_CONFIG_GETPCACHE2, &methods);
  return methods;
}

TEST(ParkedPage, gets_no_key_beyond_the_end_of_the_file) {
  sqlite3_pcache_methods2 recorder = reset_cache();
  g_builtin_rekey = std::exchange(recorder.xRekey, record_rekey);
  ASSERT_EQ(sqlite3_config(SQLITE_CONFIG_PCACHE2, &recorder), SQLITE_OK);
  {
    const SqliteLibrary library;
    const Folder folder;
    Database database(clus::test::utf8(folder / "test.db"), Database::Missing::Create, platform_vfs(), 10);
    // Rows in scattered order make SQLite split pages in the middle of the tree, and sort their numbers.
    database.exec(
        "CREATE TABLE t(a INTEGER PRIMARY KEY, b);"
        "WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n WHERE i < 500)"
        "INSERT INTO t SELECT i * 211 % 503, zeroblob(900) FROM n");
    EXPECT_FALSE(g_new_keys.empty());
    const std::int64_t last_key = database.number("PRAGMA page_count") + 1;
    EXPECT_EQ(std::ranges::count_if(g_new_keys, [&](unsigned key) { return key > last_key; }), 0);
  }
  reset_cache();
}

class PageCache : public testing::Test {
 protected:
  void SetUp() override {
    reset_cache();
    configure_page_cache();
    ASSERT_EQ(sqlite3_config(SQLITE_CONFIG_GETPCACHE2, &methods_), SQLITE_OK);
    library_.emplace();
    cache_ = methods_.xCreate(4096, 16, 1);
    methods_.xCachesize(cache_, 100);
  }
  void TearDown() override {
    if (cache_ != nullptr) methods_.xDestroy(cache_);
  }

  void add(const Pages& pages) {
    for (const unsigned page : pages) methods_.xUnpin(cache_, methods_.xFetch(cache_, page, 2), 0);
  }
  sqlite3_pcache_page* find(unsigned page) { return methods_.xFetch(cache_, page, 0); }
  Pages cached_among(Pages pages) {
    std::erase_if(pages, [&](unsigned page) { return find(page) == nullptr; });
    return pages;
  }

  sqlite3_pcache_methods2 methods_{};
  std::optional<SqliteLibrary> library_;
  sqlite3_pcache* cache_ = nullptr;
};

TEST_F(PageCache, two_pages_swap_their_numbers_by_way_of_the_lock_byte_page) {
  add({1, 2, 3});
  const std::vector swapped{find(1), find(3), find(2)};
  methods_.xRekey(cache_, find(2), 2, kLockBytePage);
  methods_.xRekey(cache_, find(3), 3, 2);
  methods_.xRekey(cache_, find(kLockBytePage), kLockBytePage, 3);
  EXPECT_EQ((std::vector{find(1), find(2), find(3)}), swapped);
  EXPECT_EQ(find(kLockBytePage), nullptr);
}

TEST_F(PageCache, truncation_discards_exactly_the_pages_from_its_limit_on) {
  const Pages all{1, 2, 3, kLockBytePage - 1, kLockBytePage, kLockBytePage + 1};
  add(all);
  for (const unsigned limit : {kLockBytePage + 2, kLockBytePage + 1, kLockBytePage, 3U, 1U}) {
    methods_.xTruncate(cache_, limit);
    Pages kept = all;
    std::erase_if(kept, [&](unsigned page) { return page >= limit; });
    EXPECT_EQ(cached_among(all), kept) << "from page " << limit;
  }
}

}  // namespace
}  // namespace clus::store::test
#endif

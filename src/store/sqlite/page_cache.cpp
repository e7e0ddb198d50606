#include "store/sqlite/page_cache.hpp"

#include <sqlite3.h>

namespace clus::store {
namespace {

// With pages of another size than 4 KiB, this is an ordinary page. The mapping is then still correct, but gains nothing.
constexpr unsigned kLockBytePage = (1U << 30) / 4096 + 1;
constexpr unsigned kLowestKey = 1;

sqlite3_pcache_methods2 g_builtin_cache;

unsigned key_of_page(unsigned page) { return page == kLockBytePage ? kLowestKey : page + 1; }

sqlite3_pcache_page* fetch_page(sqlite3_pcache* cache, unsigned page, int create) {
  return g_builtin_cache.xFetch(cache, key_of_page(page), create);
}

void renumber_page(sqlite3_pcache* cache, sqlite3_pcache_page* entry, unsigned from, unsigned to) {
  g_builtin_cache.xRekey(cache, entry, key_of_page(from), key_of_page(to));
}

void discard_pages_from(sqlite3_pcache* cache, unsigned first) {
  g_builtin_cache.xTruncate(cache, first + 1);
  if (first > kLockBytePage) return;
  if (sqlite3_pcache_page* const parked = fetch_page(cache, kLockBytePage, 0)) g_builtin_cache.xUnpin(cache, parked, 1);
}

}  // namespace

void configure_page_cache() noexcept {
  sqlite3_pcache_methods2 methods{};
  if (sqlite3_config(SQLITE_CONFIG_GETPCACHE2, &methods) != SQLITE_OK || methods.xFetch == fetch_page) return;
  g_builtin_cache = methods;
  methods.xFetch = fetch_page;
  methods.xRekey = renumber_page;
  methods.xTruncate = discard_pages_from;
  sqlite3_config(SQLITE_CONFIG_PCACHE2, &methods);
}

}  // namespace clus::store

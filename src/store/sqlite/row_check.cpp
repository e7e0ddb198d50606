// Detects corruption that SQLite does not notice, such as a changed byte in a key or revision number, by which an
// object would silently vanish. Compares the rows with the change log, which also has every key as it was written.
#include <algorithm>
#include <functional>
#include <map>
#include <optional>

#include "store/sqlite/tables.hpp"

namespace clus::store {
namespace {

constexpr std::int64_t kMostRows = 4'000, kMostBytes = 4 << 20;  // larger states are not checked, to keep opening fast
constexpr std::size_t kLongestBatch = 1 << 20;

struct Row {
  Bytes key;
  Revision create_rev = 0;
  std::int64_t version = 0;

  // `changes` is sorted by key.
  bool is_written_by(const Changes& changes) const {
    for (auto at = std::ranges::lower_bound(changes, key, std::less<>(), &Change::key);
         at != changes.end() && at->key == key; ++at)
      if (at->after && at->after->create_rev == create_rev && at->after->version == version) return true;
    return false;
  }
};

}  // namespace

void Reader::compare_with_log() {
  {
    Statement size(database_, "SELECT count(*), sum(bytes) FROM (SELECT length(value) AS bytes FROM kv LIMIT ?1)");
    Query query(size, kMostRows + 1);
    if (query.step() && (query.integer(0) > kMostRows || query.integer(1) > kMostBytes)) return;
  }
  {
    Statement structure(database_, "PRAGMA quick_check(kv)");
    Query query(structure);
    if (query.step() && query.blob(0) != "ok")
      fail(Error::DatabaseCorrupt, "The database is damaged: " + std::string(query.blob(0)));
  }
  const Revision oldest = this->oldest();
  std::map<Revision, std::vector<Row>> written;
  // ORDER BY scans the keys through the same b-tree as normal reads.
  Statement rows(database_, "SELECT key, create_rev, mod_rev, version FROM kv ORDER BY key");
  std::optional<Bytes> previous;
  for (Query row(rows); row.step();) {
    // A changed key can equal another one that its revision wrote, which the log would confirm.
    if (previous && row.blob(0) <= *previous)
      fail(Error::DatabaseCorrupt, "The database is damaged: its keys are out of order");
    previous = row.blob(0);
    if (row.integer(2) >= oldest) written[row.integer(2)].push_back({*previous, row.integer(1), row.integer(3)});
  }
  Statement log(database_, "SELECT changes FROM log WHERE rev = ?1");
  for (const auto& [revision, found] : written) {
    Query entry(log, revision);
    if (!entry.step())
      fail(Error::DatabaseCorrupt,
           "The database is damaged: a row is of revision " + std::to_string(revision) + ", which is not known");
    if (entry.blob(0).size() > kLongestBatch) continue;
    auto changes = read_batch(entry.blob(0), revision);
    if (!changes) continue;  // a damaged log entry is reported when the history is read
    std::ranges::sort(*changes, {}, &Change::key);
    for (const Row& row : found)
      if (!row.is_written_by(*changes))
        fail(Error::DatabaseCorrupt,
             "The database is damaged: revision " + std::to_string(revision) + " has not written a row that says so");
  }
}

}  // namespace clus::store

#include "store/sqlite/tables.hpp"

#include <algorithm>
#include <utility>

namespace clus::store {
namespace {

enum Column { kKey, kCreateRev, kModRev, kVersion, kValue };

Facts facts_of(const Query& row) {
  return {row.integer(kCreateRev), row.integer(kModRev), row.integer(kVersion), row.blob(kValue)};
}

constexpr std::size_t kSeveral = 12;

std::string insert_several_sql() {
  std::string sql = "INSERT OR IGNORE INTO kv(create_rev, mod_rev, version, key, value) VALUES(?1, ?1, 1, ?, ?)";
  for (std::size_t i = 1; i < kSeveral; ++i) sql += ", (?1, ?1, 1, ?, ?)";
  return sql;
}

}  // namespace

Reader::Reader(const std::string& path, const char* vfs, int busy_limit_ms, Generation generation)
    : database_(path, vfs, busy_limit_ms), generation_(generation) {}

bool Reader::has_moved_lately(std::uint64_t count) noexcept {
  constexpr std::chrono::microseconds kMoment{200};   // less than it takes to make a state anew
  const auto now = std::chrono::steady_clock::now();
  if (count == looked_count_ && now - looked_at_ < kMoment) return false;
  if (has_moved()) return true;
  looked_at_ = now;
  looked_count_ = count;
  return false;
}

template <class Visit>
void Reader::each(Span span, Visit&& visit) {
  const auto run = [&visit](Query&& row) {
    while (row.step() && visit(row)) {
    }
  };
  if (span.single()) return run(Query(one_, span.key));
  if (span.unbounded()) return run(Query(from_, span.key));
  run(Query(between_, span.key, span.end));
}

template <class Visit>
void Reader::each_key(Span span, Visit&& visit) {
  const auto run = [&](std::optional<Statement>& statement, const char* where, const auto&... keys) {
    if (!statement)
      statement.emplace(database_, (std::string("SELECT key, create_rev, mod_rev, version FROM kv WHERE ") + where).c_str());
    for (Query row(*statement, keys...); row.step() && visit(row);) {
    }
  };
  if (span.single()) return run(one_key_, "key = ?1", span.key);
  if (span.unbounded()) return run(keys_from_, "key >= ?1 ORDER BY key", span.key);
  run(keys_between_, "key >= ?1 AND key < ?2 ORDER BY key", span.key, span.end);
}

bool Reader::needs_index(Revision examined) {
  return examined < newest() ? needs_index_since(database_, examined) : store::needs_index(database_);
}

LogMark Reader::last() {
  Query row(last_);
  if (!row.step() || row.integer(0) < 1) fail(Error::DatabaseCorrupt, "the database has lost its log");
  return {row.integer(0), row.integer(1)};
}

Revision Reader::oldest() {
  Query row(oldest_);
  return row.step() ? row.integer(0) : 0;
}

bool Reader::holds(const Guard& guard) {
  const bool by_value = guard.target == Guard::Target::Value;
  bool holds = true, any = false;
  const auto visit = [&](const Query& row) {
    any = true;
    holds = satisfies(guard, {row.integer(kCreateRev), row.integer(kModRev), row.integer(kVersion),
                              by_value ? row.blob(kValue) : std::string_view()});
    return holds;
  };
  if (by_value) each({guard.key, guard.end}, visit);
  else each_key({guard.key, guard.end}, visit);
  return any ? holds : holds_without_keys(guard);
}

RangeResult Reader::select(const Range& query, Revision revision) {
  Selection selection(query);
  const auto visit = [&](const Query& row) {
    if (!selection.take()) return !selection.complete();
    selection.add({Bytes(row.blob(kKey)), selection.with_value() ? Bytes(row.blob(kValue)) : Bytes(),
                   row.integer(kCreateRev), row.integer(kModRev), row.integer(kVersion)});
    return true;
  };
  if (query.keys_only || query.count_only) {
    each_key({query.key, query.end}, visit);
    return std::move(selection).finish(revision);
  }
  Bytes rest;   // from this key on they are only counted
  each({query.key, query.end}, [&](const Query& row) {
    if (!visit(row)) return false;
    if (selection.has_more()) rest = Bytes(row.blob(kKey)) + '\0';
    return !selection.has_more();
  });
  if (!rest.empty()) each_key({rest, query.end}, visit);
  return std::move(selection).finish(revision);
}

RangeResult Reader::select_past(const Range& query, Revision at) {
  const Span span{query.key, query.end};
  PastRange past(span);
  each(span, [&](const Query& row) {
    past.add(Bytes(row.blob(kKey)),
             {Bytes(row.blob(kValue)), row.integer(kCreateRev), row.integer(kModRev), row.integer(kVersion)});
    return true;
  });
  Query row(later_, at);
  while (row.step()) past.undo(changes_of(row));
  return past.select(query, at);
}

std::optional<Batch> Reader::next_batch(Span span, Revision& position) {
  Query row(onward_, position);
  while (row.step()) {
    const Revision revision = row.integer(0);
    Batch batch{revision, events_in(changes_of(row), span, revision)};
    position = revision + 1;
    if (!batch.events.empty()) return batch;
  }
  return std::nullopt;
}

Changes Reader::changes_of(const Query& row) {
  auto changes = read_batch(row.blob(1), row.integer(0));
  if (!changes) fail(Error::DatabaseCorrupt, "revision " + std::to_string(row.integer(0)) + " of the log is damaged");
  return *std::move(changes);
}

bool Writer::try_begin(bool durable) {
  if (durable != syncs_) {
    database_.exec(durable ? "PRAGMA synchronous=FULL" : "PRAGMA synchronous=NORMAL");
    syncs_ = durable;
  }
  return Transaction::try_begin(database_, begin_immediate_);
}

void Writer::touch() {
  database_.exec(("PRAGMA user_version=" + std::to_string(database_.number("PRAGMA user_version"))).c_str());
}

// Neighbours are alike: keys are created or replaced in a row, and which of the two is tried first is what the last one was.
void Writer::put(std::string_view key, std::string_view value, Revision revision, const KnownRow& known, BatchWriter& batch) {
  if (known.kv) {
    batch.replaced(key, value, facts_of(*known.kv));
    Query(update_, key, revision, value).run();
    if (database_.changes() != 1) fail(Error::DatabaseCorrupt, "a row of the database is gone");
    replaces_ = true;
    return;
  }
  if (!known.is_known && replaces_ && replace(key, value, revision, batch)) return;
  replaces_ = !create(key, value, revision, batch);
  if (replaces_ && !replace(key, value, revision, batch)) fail(Error::DatabaseCorrupt, "a row of the database comes and goes");
}

std::size_t Writer::put_several(std::span<const Op> ops, Revision revision, BatchWriter& batch) {
  if (replaces_ || ops.size() < kSeveral) return 0;
  ops = ops.first(kSeveral);
  if (!std::all_of(ops.begin(), ops.end(), [](const Op& op) { return std::holds_alternative<Put>(op); })) return 0;
  if (!insert_several_) insert_several_.emplace(database_, insert_several_sql().c_str());
  Query insert(*insert_several_, revision);
  for (int index = 1; const Op& op : ops) {
    insert.bind(++index, std::get<Put>(op).key);
    insert.bind(++index, std::get<Put>(op).value);
  }
  insert.run();
  const bool all_new = std::cmp_equal(database_.changes(), kSeveral);
  for (const Op& op : ops) {
    const Put& put = std::get<Put>(op);
    if (!all_new) {
      each({put.key, {}}, [&](const Query& row) {
        replaces_ = row.integer(kModRev) != revision;
        if (replaces_) batch.replaced(put.key, put.value, facts_of(row));
        return false;
      });
    }
    if (replaces_) Query(update_, put.key, revision, put.value).run();
    else batch.created(put.key, put.value);
  }
  return kSeveral;
}

// False: it is there already.
bool Writer::create(std::string_view key, std::string_view value, Revision revision, BatchWriter& batch) {
  Query(insert_, key, revision, value).run();
  if (database_.changes() != 1) return false;
  batch.created(key, value);
  return true;
}

// False: it is not there.
bool Writer::replace(std::string_view key, std::string_view value, Revision revision, BatchWriter& batch) {
  bool found = false;
  each({key, {}}, [&](const Query& row) {
    batch.replaced(key, value, facts_of(row));
    found = true;
    return false;
  });
  if (found) Query(update_, key, revision, value).run();
  return found;
}

std::size_t Writer::erase(Span span, BatchWriter& batch) {
  std::size_t erased = 0;
  each(span, [&](const Query& row) {
    batch.deleted(row.blob(kKey), facts_of(row));
    ++erased;
    return true;
  });
  if (erased == 0) return 0;
  if (span.single()) {
    Query(erase_one_, span.key).run();
  } else if (span.unbounded()) {
    Query(erase_from_, span.key).run();
  } else {
    Query(erase_between_, span.key, span.end).run();
  }
  return erased;
}

LogMark Writer::append(const LogMark& last, const BatchWriter& batch) {
  const LogMark now{last.revision + 1, last.written + batch.size()};
  Query(append_, now.revision, now.written, batch.bytes()).run();
  return now;
}

Revision Writer::first_from(std::int64_t written, Revision most) {
  Query row(first_from_, written, most);
  return row.step() ? row.integer(0) : most;
}

void Writer::forget_before(Revision revision) { Query(forget_, revision).run(); }

}  // namespace clus::store

#include "model/registry/read.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "model/ground/keys.hpp"
#include "model/ground/look.hpp"
#include "model/registry/implied.hpp"
#include "model/registry/limits.hpp"
#include "model/registry/tree.hpp"

namespace clus::model::registry {
namespace {

// The store does not tell the size of a row before it is read, and each may have megabytes.
constexpr std::size_t kRowsAtOnce = 32;

using Answers = std::vector<Result<Value>>;

// The answers so far. Each is FileNotFound until its value is found.
struct Reply {
  explicit Reply(std::size_t commands) : answers(commands, Error::FileNotFound) {}

  Status give(std::size_t command, const Value& value) {
    bytes += value.data.size();
    if (bytes > kMaxReadBytes) return refuse_batch("The reply to the read batch has", limit::mebibytes(kMaxReadBytes));
    answers[command] = value;
    return {};
  }

  Answers answers;
  std::size_t bytes = 0;
};

const store::Kv* first(const store::Response& response) {
  const auto& found = std::get<store::RangeResult>(response).kvs;
  return found.empty() ? nullptr : &found.front();
}

using VisitRow = std::function<Status(const store::Kv&)>;

// Reads the values of rows that were seen without them at the revision `moment`, a few at a time.
Status visit_seen(Context context, const std::vector<const store::Kv*>& seen, store::Revision moment, const VisitRow& visit) {
  for (std::size_t from = 0; from < seen.size(); from += kRowsAtOnce) {
    const std::size_t to = std::min(from + kRowsAtOnce, seen.size());
    store::Txn reads;
    for (std::size_t i = from; i < to; ++i) reads.then.push_back(store::Range{seen[i]->key, "", 1});
    const auto piece = context.store.txn(reads);
    if (!piece) return piece.error();
    for (std::size_t i = from; i < to; ++i) {
      const store::Kv* row = first(piece->responses[i - from]);
      Result<store::RangeResult> past = store::RangeResult{};
      if (!row || row->mod_rev != seen[i]->mod_rev) {
        past = context.store.range({seen[i]->key, "", 1}, moment);
        if (!past) return past.error() == Error::InvalidData ? Error::Busy : past.error();     // the history has moved on
        if (past->kvs.empty()) return Error::DatabaseCorrupt;
        row = &past->kvs.front();
      }
      if (const Status visited = visit(*row); !visited) return visited;
    }
  }
  return {};
}

// Visits those of the rows that exist, in order, all as they were at one moment.
Status visit_rows(Context context, const Key& key, const std::vector<std::string>& rows, const VisitRow& visit) {
  const bool keys_only = rows.size() > kRowsAtOnce;
  store::Txn reads;
  reads.then.push_back(store::Range{keys::reg(key.cluster_id, anchor_of(key.path)), "", 1, true});
  for (const std::string& row : rows) reads.then.push_back(store::Range{row, "", 1, keys_only});
  const auto answer = context.store.txn(reads);
  if (!answer) return answer.error() == Error::InvalidParameter ? refuse_names_to_read() : answer.error();
  const store::Kv* own = first(answer->responses.front());
  if (!own || own->create_rev != key.created) return Error::KeyDeleted;
  std::vector<const store::Kv*> seen;
  for (std::size_t i = 1; i < answer->responses.size(); ++i)
    if (const store::Kv* row = first(answer->responses[i])) seen.push_back(row);
  if (keys_only) return visit_seen(context, seen, answer->revision, visit);
  for (const store::Kv* row : seen)
    if (const Status visited = visit(*row); !visited) return visited;
  return {};
}

// Where a value stands is known only from its key's record: both places are read, each once for all who ask for it.
Result<Answers> read_stored_values(Context context, const Key& key, const std::vector<ReadCommand>& commands) {
  Reply reply(commands.size());
  std::map<std::string, std::vector<std::size_t>> records, apart;      // the commands that ask for each row
  std::size_t bytes = 0;
  for (std::size_t i = 0; i < commands.size(); ++i) {
    const auto path = subkey_path(key.path, commands[i].subkey);
    if (!path) {
      reply.answers[i] = path.error();
      continue;
    }
    std::string record = keys::reg(key.cluster_id, *path), row = keys::reg_value(key.cluster_id, *path, commands[i].value);
    bytes += record.size() + row.size();
    if (const Status fits = check_read_batch_size(i + 1, bytes); !fits) return fits.error();
    records[std::move(record)].push_back(i);
    apart[std::move(row)].push_back(i);
  }
  std::vector<std::string> rows;
  for (const auto* some : {&records, &apart})
    for (const auto& [row, asking] : *some) rows.push_back(row);
  std::vector<bool> may_be_apart(commands.size(), false);
  const Status read = visit_rows(context, key, rows, [&](const store::Kv& row) -> Status {
    const bool is_record = records.contains(row.key);
    const auto decoded = decode(row.value);
    if (!decoded || (!is_record && decoded->values.size() != 1)) return Error::DatabaseCorrupt;
    for (const std::size_t i : (is_record ? records : apart)[row.key]) {
      if (!is_record && !may_be_apart[i]) continue;
      const Value* value = is_record ? decoded->find(commands[i].value) : &decoded->values.front();
      may_be_apart[i] = !value;
      if (const Status given = value ? reply.give(i, *value) : Status(); !given) return given;
    }
    return {};
  });
  if (!read) return read.error();
  return std::move(reply.answers);
}

bool may_be_implied(const Key& key, const ReadCommand& command, const Result<Value>& stored) {
  if (stored && !tells_state(command.value)) return false;
  const auto path = subkey_path(key.path, command.subkey);
  return path && has_implied_values(*path);
}

// Implied values go by further rows. All is read again with them, so that the answers are of one moment.
Result<Answers> read_with_implied(Context context, const Key& key, const std::vector<ReadCommand>& commands) {
  std::vector<Result<std::string>> paths;
  std::set<std::string> records;
  for (const ReadCommand& command : commands)
    if (paths.emplace_back(subkey_path(key.path, command.subkey))) records.insert(keys::reg(key.cluster_id, *paths.back()));
  return look<Answers>(context, key.cluster_id, [&](Transaction& tx) -> Result<Answers> {
    tx.foresee({records.begin(), records.end()});
    Tree tree(tx, key.cluster_id);
    if (tree.created(key.path) != key.created) return Error::KeyDeleted;
    Reply reply(commands.size());
    for (std::size_t i = 0; i < commands.size(); ++i) {
      if (!paths[i]) reply.answers[i] = paths[i].error();
      const auto value = paths[i] && tree.exists(*paths[i]) ? tree.value(*paths[i], commands[i].value) : std::nullopt;
      if (const Status given = value ? reply.give(i, *value) : Status(); !given) return given.error();
    }
    return std::move(reply.answers);
  });
}

}  // namespace

Result<std::vector<Result<Value>>> read_all(Context context, const Key& key, const std::vector<ReadCommand>& commands) {
  constexpr int kTries = 10;
  auto stored = read_stored_values(context, key, commands);
  for (int tries = 1; stored.error() == Error::Busy && tries < kTries; ++tries) stored = read_stored_values(context, key, commands);
  if (stored.error() == Error::Busy)
    return cause::keep_default(Error::Busy, "The values of the read batch kept changing. Read fewer at once.");
  for (std::size_t i = 0; stored && i < commands.size(); ++i) {
    if (!may_be_implied(key, commands[i], (*stored)[i])) continue;
    stored->clear();
    return read_with_implied(context, key, commands);
  }
  return stored;
}

}  // namespace clus::model::registry

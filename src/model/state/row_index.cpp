#include "model/state/row_index.hpp"

#include <algorithm>
#include <mutex>
#include <set>

#include "base/contains.hpp"
#include "model/keys.hpp"
#include "model/state/memo.hpp"

namespace clus::model {
namespace {

constexpr std::size_t kMostIndexes = 64;
constexpr std::size_t kRowsPerCommit = 4;  // that are read in the time of one commit of the log

void add_to_index(Memo::Index& index, const std::string& key, const std::vector<std::string>& terms) {
  ++index.rows;
  for (const std::string& term : terms) index.keys[term].insert(key);
}

void take_from_index(Memo::Index& index, const std::string& key, const std::vector<std::string>& terms) {
  --index.rows;
  for (const std::string& term : terms)
    if (const auto found = index.keys.find(term); found != index.keys.end()) {
      found->second.erase(key);
      if (found->second.empty()) index.keys.erase(found);
    }
}

// Returns false for a row that is damaged.
bool apply_to_index(Memo::Index& index, const store::Event& event, RowIndex::Terms terms) {
  if (event.before) {
    const auto before = decode(event.before->value);
    if (!before) return false;
    take_from_index(index, event.kv.key, terms(*before));
  }
  if (event.type == store::Event::Type::Delete) return true;
  const auto after = decode(event.kv.value);
  if (after) add_to_index(index, event.kv.key, terms(*after));
  return after.has_value();
}

// Returns whether the index has reached `to`. Each commit of the cluster writes seq, so a gap in the log would show.
bool follow_log(Memo::Index& index, store::Store& store, const std::string& seq, const std::string& prefix,
                RowIndex::Terms terms, const SignedRevision& to) {
  const store::Revision behind = to.revision - index.commit.revision;
  if (behind <= 0 || std::cmp_greater(behind, index.rows / kRowsPerCommit)) return false;
  const auto log =
      store.watch(std::min(prefix, seq), std::max(store::prefix_end(prefix), seq + '\0'), index.commit.revision + 1);
  if (!log) return false;
  while (index.commit.revision < to.revision) {
    const auto batch = (*log)->next(0);
    if (!batch) return false;
    for (const store::Event& event : batch->events) {
      if (event.kv.key.starts_with(prefix) && !apply_to_index(index, event, terms)) return false;
      if (event.kv.key != seq) continue;
      if (!event.before || index.commit != SignedRevision{event.before->mod_rev, event.before->value}) return false;
      index.commit = {batch->revision, event.kv.value};
    }
  }
  return index.commit == to;
}

}  // namespace

RowIndex::RowIndex(Transaction& tx, const std::string& cluster_id, std::string prefix, Terms terms)
    : tx_(tx), seq_(keys::seq(cluster_id)), prefix_(std::move(prefix)), terms_(terms) {}

RowIndex::Rows RowIndex::list() {
  Rows rows = tx_.list(prefix_);
  if (rows.size() < kManyRows) return rows;
  Memo::Index index{commit_for_memo(tx_, seq_), 0, {}};
  const auto changed = tx_.changed_below(prefix_);
  if (index.commit.revision == 0 || !changed || !changed->empty()) return rows;  // its own may never be committed
  for (const auto& [key, row] : rows) add_to_index(index, key, terms_(row));
  Memo& memo = *tx_.context().memo;
  if (const std::unique_lock lock(memo.mutex, std::try_to_lock); lock)
    remember(memo.indexes, kMostIndexes, prefix_, std::move(index));
  return rows;
}

// Gives `read` the index of what is stored, and the keys that this transaction has changed. Returns whether it has.
template <class Read>
bool RowIndex::ask(Read&& read) {
  Memo* const memo = tx_.context().memo;
  if (!memo) return false;
  const std::unique_lock lock(memo->mutex, std::try_to_lock);
  if (!lock) return false;
  auto found = memo->indexes.find(prefix_);
  if (found == memo->indexes.end()) return false;
  const SignedRevision commit = commit_for_memo(tx_, seq_);
  const auto changed = tx_.changed_below(prefix_);
  if (commit.revision == 0 || !changed) return false;
  if (found->second.commit != commit) {
    auto taken = memo->indexes.extract(found);  // one that stops half way is lost
    if (!follow_log(taken.mapped(), tx_.context().store, seq_, prefix_, terms_, commit)) return false;
    found = memo->indexes.insert(std::move(taken)).position;
  }
  read(found->second, *changed);
  return true;
}

std::vector<std::string> RowIndex::terms_at(const std::string& key) {
  const auto row = tx_.read(key);
  return row ? terms_(*row) : std::vector<std::string>();
}

std::optional<std::vector<std::string>> RowIndex::keys_with(const std::string& term) {
  std::set<std::string> keys;
  const bool is_known = ask([&](const Memo::Index& index, const std::vector<std::string>& changed) {
    if (const auto found = index.keys.find(term); found != index.keys.end()) keys = found->second;
    for (const std::string& key : changed) {
      keys.erase(key);
      if (contains(terms_at(key), term)) keys.insert(key);
    }
  });
  if (!is_known) return std::nullopt;
  return std::vector(keys.begin(), keys.end());
}

std::optional<std::vector<std::string>> RowIndex::keys_with(const std::string& term, std::size_t most) {
  if (auto keys = keys_with(term)) return keys;
  if (tx_.first_keys(prefix_, store::prefix_end(prefix_), most + 1).size() > most) return std::nullopt;
  std::vector<std::string> keys;
  for (auto& [key, row] : list())
    if (contains(terms_(row), term)) keys.push_back(std::move(key));
  return keys;
}

std::optional<std::map<std::string, std::size_t>> RowIndex::counts() {
  std::map<std::string, std::size_t> counts;
  const bool is_known = ask([&](const Memo::Index& index, const std::vector<std::string>& changed) {
    for (const auto& [term, keys] : index.keys) {
      std::size_t count = keys.size();
      for (const std::string& key : changed) count -= keys.count(key);
      if (count != 0) counts[term] = count;
    }
    for (const std::string& key : changed) {
      const auto terms = terms_at(key);
      for (const std::string& term : std::set(terms.begin(), terms.end())) ++counts[term];
    }
  });
  if (!is_known) return std::nullopt;
  return counts;
}

}  // namespace clus::model

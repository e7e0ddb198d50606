// How a transaction reads and maintains the indexes of indexes.hpp.
#include <algorithm>
#include <iterator>

#include "base/contains.hpp"
#include "base/numbers.hpp"
#include "model/catalog/unverified_record.hpp"
#include "model/ground/keys.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {
namespace {

constexpr std::size_t kRebuiltPerCommit = 1'024;  // the most rows that one commit indexes during a rebuild

// Returns a row's index terms, sorted and unique. A missing or corrupt row has none.
Terms terms_in(const Index& index, std::optional<std::string_view> bytes, decltype(&decode) read = decode) {
  const auto row = bytes ? read(*bytes) : std::nullopt;
  Terms terms = row ? index.terms(*row) : Terms();
  std::ranges::sort(terms);
  terms.erase(std::unique(terms.begin(), terms.end()), terms.end());
  return terms;
}

// Returns true if a change to a large row leaves its index terms unchanged, as most changes do. This is a fast path
// that skips verifying the checksums of both versions.
bool keeps_terms_of_large_row(const Index& index, std::string_view before, std::string_view after) {
  constexpr std::size_t kLarge = 1'024;
  return after.size() >= kLarge &&
         terms_in(index, before, decode_unverified) == terms_in(index, after, decode_unverified);
}

// Returns the position of an index in indexes::rebuilt(), or the size of that list for a name index.
std::size_t place_of(const Index& index) {
  const auto all = indexes::rebuilt();
  return static_cast<std::size_t>(std::ranges::find(all, &index) - all.begin());
}

// Returns the map's entries whose keys begin with `prefix`. Avoids libstdc++'s std::ranges::subrange, which Clang 14
// cannot compile.
template <class Map>
auto range_below(const Map& map, const std::string& prefix) {
  struct Range {
    typename Map::const_iterator first, last;
    auto begin() const { return first; }
    auto end() const { return last; }
  };
  return Range{map.lower_bound(prefix), map.lower_bound(store::prefix_end(prefix))};
}

}  // namespace

// What a commit changes in one index of one cluster.
struct Transaction::IndexChange {
  const Index& index;
  const std::string& cluster_id;
  const std::string rows = index.rows(cluster_id);
  std::map<std::string, int> entries{};          // by entry key: 1 if added, -1 if removed
  std::map<std::string, std::int64_t> counts{};  // by term: the change in the number of rows

  std::string_view row_at(std::string_view key) const { return key.substr(rows.size()); }

  void replace(std::string_view key, std::optional<std::string_view> before, std::optional<std::string_view> after) {
    const Terms old = terms_in(index, before), fresh = terms_in(index, after);
    add(key, old, fresh, -1);
    add(key, fresh, old, 1);
  }

  void add(std::string_view key, const Terms& terms, const Terms& but, int sign) {
    Terms changed;
    std::ranges::set_difference(terms, but, std::back_inserter(changed));
    for (const std::string& term : changed) {
      entries[index.entries(cluster_id, term).append(row_at(key))] += sign;
      if (index.is_counted) counts[term] += sign;
    }
  }
};

// Returns how far the indexes under the sequence key `scope` are built, or nothing if they are invalid. If that key was
// never written, there is nothing to index, and they count as complete.
std::optional<Coverage> Transaction::stored_coverage(const std::string& scope) {
  const Row* const seq = stored(scope);
  return seq ? coverage_in(scope, seq->value) : Coverage{};
}

bool Transaction::has_indexes(const std::string& scope) {
  const auto coverage = stored_coverage(scope);
  return coverage && coverage->complete == Coverage::kAll;
}

bool Transaction::is_complete(const Index& index, const std::string& cluster_id) {
  const std::size_t place = place_of(index);
  if (place == indexes::rebuilt().size()) return true;
  const auto coverage = stored_coverage(keys::seq(cluster_id));
  return coverage && place < coverage->complete;
}

// Builds an in-memory index by scanning all stored rows, once per transaction. Used while the stored index is
// incomplete.
const Transaction::KeysByTerm& Transaction::scanned(const Index& index, const std::string& cluster_id) {
  const auto [scan, is_new] = scans_.try_emplace(index.entries(cluster_id));
  if (!is_new) return scan->second;
  const std::string rows = index.rows(cluster_id);
  foresee_all(rows);
  for (const store::Kv& row : foreseen_prefixes_[rows])
    for (std::string& term : terms_in(index, row.value)) scan->second.emplace(std::move(term), row.key);
  return scan->second;
}

// Returns an in-memory index of the rows that this transaction has written.
const Transaction::KeysByTerm& Transaction::written(const Index& index, const std::string& cluster_id) {
  const auto [scan, is_new] = scans_of_writes_.try_emplace(index.entries(cluster_id));
  if (!is_new) return scan->second;
  for (const auto& [key, bytes] : range_below(writes_, index.rows(cluster_id)))
    for (std::string& term : terms_in(index, bytes)) scan->second.emplace(std::move(term), key);
  return scan->second;
}

std::vector<std::string> Transaction::find_keys(const Index& index, const std::string& cluster_id, const Terms& terms) {
  std::vector<std::string> found;
  const auto add_from = [&](const KeysByTerm& keys) {
    for (const std::string& term : terms)
      for (auto [at, end] = keys.equal_range(term); at != end; ++at) found.push_back(at->second);
  };
  if (is_complete(index, cluster_id)) {
    const std::string rows = index.rows(cluster_id);
    for (const std::string& term : terms) {
      const std::string prefix = index.entries(cluster_id, term);
      for (const store::Kv& entry : stored_below(prefix)) found.push_back(rows + entry.key.substr(prefix.size()));
    }
  } else {
    add_from(scanned(index, cluster_id));
  }
  std::erase_if(found, [this](const std::string& key) { return writes_.contains(key) || erased(key); });
  add_from(written(index, cluster_id));
  std::ranges::sort(found);
  found.erase(std::unique(found.begin(), found.end()), found.end());
  return found;
}

Rows Transaction::find(const Index& index, const std::string& cluster_id, const Terms& terms) {
  std::vector<std::string> keys = find_keys(index, cluster_id, terms);
  foresee(keys);
  const auto is_wanted = [&](const std::string& term) { return contains(terms, term); };
  Rows rows;
  for (std::string& key : keys) {
    auto row = read(key);
    // Index entries truncate long terms, so check the row's full terms.
    if (row && std::ranges::any_of(index.terms(*row), is_wanted)) rows.emplace_back(std::move(key), *std::move(row));
  }
  return rows;
}

std::map<std::string, std::int64_t> Transaction::count(const Index& index, const std::string& cluster_id) {
  IndexChange change{index, cluster_id};
  follow_writes(change, [](std::string_view) { return true; });
  if (is_complete(index, cluster_id)) {
    const std::string prefix = index.counts(cluster_id);
    for (const store::Kv& row : stored_below(prefix))
      change.counts[row.key.substr(prefix.size())] += stored_number<std::int64_t>(row.value);
  } else {
    for (const auto& [term, key] : scanned(index, cluster_id)) ++change.counts[term];
  }
  std::erase_if(change.counts, [](const auto& each) { return each.second <= 0; });
  return change.counts;
}

void Transaction::follow_writes(IndexChange& change, const std::function<bool(std::string_view)>& is_covered) {
  if (!erased_prefixes_.empty() && !erased(change.index.entries(change.cluster_id))) {
    const auto below = range_below(erased_prefixes_, change.rows);
    for (const std::string& prefix : erased(change.rows) ? Terms{change.rows} : Terms(below.begin(), below.end())) {
      const auto gone = look_up(store::below(prefix));
      if (!gone) return fail(gone.error());
      for (const store::Kv& row : gone->kvs)
        if (is_covered(change.row_at(row.key))) change.replace(row.key, row.value, std::nullopt);
    }
  }
  std::vector<std::string> keys;
  for (const auto& [key, bytes] : range_below(writes_, change.rows))
    if (is_covered(change.row_at(key))) keys.push_back(key);
  const bool is_new = keys.empty() || !stored(keys::seq(change.cluster_id));
  if (!is_new) foresee(keys);
  for (const std::string& key : keys) {
    const Row* const before = is_new ? nullptr : stored(key);
    const std::optional<std::string>& after = writes_.at(key);
    if (before && after && keeps_terms_of_large_row(change.index, before->value, *after)) continue;
    change.replace(key, before ? std::optional(before->value) : std::nullopt, after);
  }
}

// Continues an index rebuild: indexes up to `room` stored rows, starting at the key `next`, and updates both arguments.
// Ignores this transaction's writes. Returns whether the index is now complete.
bool Transaction::rebuild(IndexChange& change, std::string& next, std::size_t& room) {
  const auto found =
      look_up({.key = change.rows + next, .end = store::prefix_end(change.rows), .limit = room, .uncounted = true});
  if (!found) return fail(found.error()), false;
  for (const store::Kv& row : found->kvs) change.replace(row.key, std::nullopt, row.value);
  room -= found->kvs.size();
  next = found->more ? std::string(change.row_at(found->kvs.back().key)) + '\0' : std::string();
  return !found->more;
}

void Transaction::put_down(const IndexChange& change) {
  for (const auto& [key, sign] : change.entries) {
    if (sign > 0) index_ops_.emplace_back(store::Put{key, ""});
    if (sign < 0) index_ops_.emplace_back(store::Delete{key, ""});
  }
  const std::string prefix = change.counts.empty() ? std::string() : change.index.counts(change.cluster_id);
  std::vector<std::string> keys;
  for (const auto& [term, added] : change.counts)
    if (added != 0) keys.push_back(prefix + term);
  const bool is_new = keys.empty() || !stored(keys::seq(change.cluster_id));
  if (!is_new) foresee(keys);
  for (const std::string& key : keys) {
    const Row* const before = is_new ? nullptr : stored(key);
    const std::int64_t count =
        (before ? stored_number<std::int64_t>(before->value) : 0) + change.counts.at(key.substr(prefix.size()));
    index_ops_.push_back(count > 0 ? store::Op(store::Put{key, std::to_string(count)}) : store::Delete{key, ""});
  }
}

// Updates a cluster's indexes for this commit, and returns how far they are built. If they are invalid, the first
// commit only clears them, and each further commit rebuilds a part. This keeps commits short.
Coverage Transaction::keep_rebuilt_indexes(const std::string& cluster_id) {
  auto coverage = stored_coverage(keys::seq(cluster_id));
  if (!coverage) {
    const std::string all = keys::indexes(cluster_id);
    index_ops_.emplace_back(store::Delete{all, store::prefix_end(all)});
    return {0, {}};
  }
  const auto all = indexes::rebuilt();
  std::size_t room = kRebuiltPerCommit;
  for (std::size_t place = 0; place < all.size(); ++place) {
    IndexChange change{*all[place], cluster_id};
    if (place == coverage->complete && room > 0 && rebuild(change, coverage->next, room)) ++coverage->complete;
    follow_writes(change, [&](std::string_view row) { return coverage->covers(place, row); });
    put_down(change);
  }
  return coverage->complete < all.size() ? *coverage : Coverage{};
}

void Transaction::keep_names(const std::string& cluster_id) {
  for (const Index& index : indexes::of_names()) {
    IndexChange change{index, cluster_id};
    follow_writes(change, [](std::string_view) { return true; });
    for (const auto& [key, sign] : change.entries) {
      if (sign > 0) write(key, Record{});
      if (sign < 0) erase(key);
    }
  }
}

void Transaction::keep_indexes(bool may_grow) {
  std::set<std::string> cluster_ids;
  const auto note = [&](std::string_view key) {
    if (const std::string_view id = keys::cluster_of(key); !id.empty()) cluster_ids.insert(std::string(id));
  };
  for (const auto& [key, bytes] : writes_) note(key);
  for (const std::string& prefix : erased_prefixes_) note(prefix);
  for (const std::string& id : cluster_ids) {
    keep_names(id);
    const std::string seq = keys::seq(id);
    if (has_scope(seq) && !erased(seq))
      coverages_[seq] = may_grow ? std::optional(keep_rebuilt_indexes(id)) : std::nullopt;
  }
}

void Transaction::give_up_indexes() {
  index_ops_.clear();
  for (auto& [scope, coverage] : coverages_)
    if (scope != keys::kSeq) coverage.reset();
}

void Transaction::write_names_ahead(const std::string& key, const Record& record) {
  const std::string_view cluster_id = keys::cluster_of(key);
  for (const Index& index : indexes::of_names()) {
    const std::string rows = index.rows(cluster_id);
    if (!key.starts_with(rows)) continue;
    for (const std::string& term : index.terms(record))
      ahead_.emplace_back(
          store::Put{index.entries(cluster_id, term) + key.substr(rows.size()), encode(Record{}, now_)});
  }
}

}  // namespace clus::model

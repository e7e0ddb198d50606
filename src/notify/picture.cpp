#include "notify/picture.hpp"

#include <algorithm>

#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/nodes/witness.hpp"
#include "model/state/objects/objects.hpp"
#include "notify/kinds.hpp"
#include "store/read_session.hpp"

namespace clus::notify {
namespace {

std::vector<store::Range> rows_of_objects(const std::string& cluster_id, Detail detail) {
  namespace keys = model::keys;
  std::vector<store::Range> ranges = {
      {keys::seq(cluster_id)},        {keys::cluster(cluster_id)},  // the cluster's record supplies its creation time
      {keys::reg(cluster_id, "")},    {keys::reg(cluster_id, model::quorum_key::kPath)},
      {keys::run_quorum(cluster_id)}, {keys::faults(cluster_id)}};
  if (detail == Detail::ChangedNodes) return ranges;
  ranges.push_back(store::below(keys::run_nodes(cluster_id)));
  for (const ObjectKind& kind : kObjectKinds)
    if (detail == Detail::Groups || !is_of_groups(kind.type))
      ranges.push_back(store::below(keys::reg_objects(cluster_id, kind.stored_as)));
  if (detail != Detail::Nodes) ranges.push_back(store::below(keys::run_groups(cluster_id)));
  if (detail == Detail::Drains) ranges.push_back(store::below(model::indexes::of_drained_groups(cluster_id)));
  if (detail != Detail::Groups) return ranges;
  ranges.push_back(store::below(keys::indexes(cluster_id)));
  ranges.push_back(store::below(keys::run_resources(cluster_id)));
  for (const char* path : {model::kResourceDependencies, model::kGroupDependencies}) {
    ranges.push_back({keys::reg(cluster_id, path)});
    ranges.push_back(store::below(keys::reg_values(cluster_id, path)));
  }
  return ranges;
}

}  // namespace

Picture::Picture(store::Store& store, const std::string& cluster_id, Detail detail)
    : store_(store),
      detail_(detail),
      cluster_row_(model::keys::cluster(cluster_id)),
      kept_(rows_of_objects(cluster_id, detail)) {}

Result<std::unique_ptr<Picture>> Picture::load(store::Store& store, const std::string& cluster_id, Detail detail,
                                               store::Revision at) {
  std::unique_ptr<Picture> picture(new Picture(store, cluster_id, detail));
  if (const Status read = at == 0 ? picture->read_newest() : picture->read_past(at); !read) return read.error();
  return picture;
}

// Loads the snapshot from the newest revision, in a single transaction so that all its key ranges are consistent.
Status Picture::read_newest() {
  store::Txn reads;
  reads.then.assign(kept_.begin(), kept_.end());
  auto answer = store_.txn(reads);
  if (!answer) return answer.error();
  revision_ = answer->revision;
  for (store::Response& response : answer->responses)
    for (store::Kv& kv : std::get<store::RangeResult>(response).kvs) put(std::move(kv.key), std::move(kv.value));
  return {};
}

// Loads the snapshot as of the past revision `at`. Uses a ReadSession, which scans the store's change log once instead
// of once per key range.
Status Picture::read_past(store::Revision at) {
  revision_ = at;
  store::ReadSession session(store_, at);
  for (const store::Range& range : kept_) {
    auto found = store_.range(range);
    if (const Status read = found ? session.rewind(range, *found) : found.error(); !read) return read;
    for (store::Kv& kv : found->kvs) put(std::move(kv.key), std::move(kv.value));
  }
  return {};
}

// Stores a key and value in the snapshot. The cluster's own record is never refreshed, so it is marked as having
// injected faults, lest readers skip faults that are added later.
void Picture::put(store::Bytes key, store::Bytes value) {
  if (auto cluster = key == cluster_row_ ? model::decode(value) : std::nullopt) {
    model::assume_faults(*cluster);
    value = model::encode(*cluster);
  }
  rows_.insert_or_assign(std::move(key), std::move(value));
}

bool Picture::keeps(const store::Bytes& key, const store::Bytes& end) const {
  return std::any_of(kept_.begin(), kept_.end(), [&](const store::Range& kept) {
    if (kept.end.empty()) return end.empty() && key == kept.key;
    return kept.key <= key && key < kept.end && (end.empty() || (key < end && end <= kept.end));
  });
}

void Picture::apply(const store::Batch& batch, Millis written_ms) {
  revision_ = batch.revision;
  if (written_ms != 0) set_time(written_ms);
  for (const store::Event& event : batch.events) {
    if (event.type == store::Event::Type::Delete)
      rows_.erase(event.kv.key);
    else if (keeps(event.kv.key, {}))
      put(event.kv.key, event.kv.value);
  }
}

Result<store::RangeResult> Picture::range(const store::Range& query, store::Revision at) {
  if (at != 0 && at != revision_) return Error::InvalidData;
  if (!keeps(query.key, query.end)) {
    auto found = store_.range(query, revision_);
    if (found) found->revision = revision_;
    incomplete_ = incomplete_ || !found;
    return found;
  }
  store::RangeResult found;
  found.revision = revision_;
  const auto end = query.end.empty() ? rows_.upper_bound(query.key) : rows_.lower_bound(query.end);
  for (auto row = rows_.lower_bound(query.key); row != end; ++row) {
    ++found.count;
    found.more = query.limit != 0 && found.count > query.limit;
    if (found.more && query.uncounted) break;
    if (!found.more && !query.count_only) found.kvs.push_back({row->first, query.keys_only ? "" : row->second});
  }
  return found;
}

Result<store::TxnResult> Picture::txn(const store::Txn& txn) {
  if (!txn.guards.empty()) return Error::AccessDenied;
  store::TxnResult result{true, revision_, {}};
  for (const store::Op& op : txn.then) {
    const auto* const query = std::get_if<store::Range>(&op);
    auto found = query ? range(*query, 0) : Error::AccessDenied;
    if (!found) return found.error();
    result.responses.emplace_back(*std::move(found));
  }
  return result;
}

}  // namespace clus::notify

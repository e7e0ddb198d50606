#include "notify/picture.hpp"

#include <algorithm>

#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/nodes/witness.hpp"
#include "notify/kinds.hpp"

namespace clus::notify {
namespace {

std::vector<store::Range> rows_of_objects(const std::string& cluster_id) {
  namespace keys = model::keys;
  std::vector<store::Range> ranges = {{keys::seq(cluster_id)},
                                      {keys::cluster(cluster_id)},  // for the time of its creation; no watch renews it
                                      {keys::reg(cluster_id, "")},
                                      {keys::reg(cluster_id, model::quorum_key::kPath)},
                                      {keys::run_quorum(cluster_id)},
                                      {keys::faults(cluster_id)},
                                      store::below(keys::run_nodes(cluster_id)),
                                      store::below(keys::run_groups(cluster_id)),
                                      store::below(keys::run_resources(cluster_id))};
  for (const ObjectKind& kind : kObjectKinds)
    ranges.push_back(store::below(keys::reg_objects(cluster_id, kind.stored_as)));
  for (const char* path : {model::kResourceDependencies, model::kGroupDependencies}) {
    ranges.push_back({keys::reg(cluster_id, path)});
    ranges.push_back(store::below(keys::reg_values(cluster_id, path)));
  }
  return ranges;
}

}  // namespace

// One transaction, so that nothing moves between its parts.
Result<std::unique_ptr<Picture>> Picture::load(store::Store& store, const std::string& cluster_id) {
  std::unique_ptr<Picture> picture(new Picture(store, rows_of_objects(cluster_id)));
  store::Txn reads;
  reads.then.assign(picture->kept_.begin(), picture->kept_.end());
  auto answer = store.txn(reads);
  if (!answer) return answer.error();
  picture->revision_ = answer->revision;
  for (store::Response& response : answer->responses)
    for (store::Kv& kv : std::get<store::RangeResult>(response).kvs)
      picture->rows_.emplace(std::move(kv.key), std::move(kv.value));
  return picture;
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
      rows_.insert_or_assign(event.kv.key, event.kv.value);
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

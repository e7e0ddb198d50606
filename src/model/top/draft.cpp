#include "model/top/draft.hpp"

#include <algorithm>
#include <utility>

#include "base/cause.hpp"
#include "model/cluster/attempt.hpp"
#include "model/ground/keys.hpp"
#include "model/state/resources/dll_rows.hpp"
#include "model/top/copy.hpp"

namespace clus::model {
namespace {

store::Range whole_store() { return {std::string(1, '\0'), std::string(1, '\0')}; }

// Returns whether a row prevents working on an in-memory copy of the state folder: it records a running program, a
// setup call, a hosted resource DLL or an injected CreateCluster fault.
bool needs_the_folder(store::Owners& owners, const store::Kv& row) {
  if (row.key.starts_with(keys::kPrograms)) {
    const auto is_alive = owners.held(row.key.substr(keys::kPrograms.size()));
    return !is_alive || *is_alive;
  }
  return row.key.starts_with(keys::kAttempts) || row.key == kOfferedDlls || row.key.starts_with(keys::kCreateFaults);
}

Error folder_has_changed() { return cause::keep(Error::Busy, "Another program has changed the state folder."); }

// Reserves the new cluster in the state folder, and returns the reservation's revision. Fails with Busy if the set of
// clusters has changed since the revision `of_clusters`.
Result<store::Revision> reserve_for_draft(Context folder, const Attempt& attempt, const std::string& name,
                                          store::Revision of_clusters) {
  const Status reserved = run(folder, {std::string(keys::kSeq)}, [&](Transaction& tx) -> Status {
    if (tx.rely_on(std::string(keys::kSeq)) != of_clusters) return folder_has_changed();
    tx.leave_durability_to_later();
    write_reservation(tx, attempt.id, attempt.cluster_id, Record{name, {}});
    return {};
  });
  const auto row = reserved ? folder.store.range({keys::attempt(attempt.id)}) : reserved.error();
  if (!row) return row.error();
  if (row->kvs.empty()) return folder_has_changed();
  return row->kvs.front().mod_rev;
}

}  // namespace

struct Draft::Difference {
  std::string cluster_id, name;
  std::vector<store::Kv> ahead;  // rows written before the final commit; invisible until then
  store::Txn last;
};

Result<Draft> Draft::begin(store::Store& folder, store::Owners& owners, store::Store& memory) {
  folder.detect_replacement();
  const store::Generation generation = folder.generation();
  auto all = folder.range(whole_store());
  if (!all) return all.error();
  if (std::ranges::any_of(all->kvs, [&](const store::Kv& row) { return needs_the_folder(owners, row); }))
    return cause::keep(Error::InvalidState, "Other programs or faults take part in the changes of this state folder.");
  Draft draft;
  draft.generation_ = generation;
  draft.copied_ = all->revision;
  for (const store::Kv& row : all->kvs) draft.revisions_.emplace_hint(draft.revisions_.end(), row.key, row.mod_rev);
  const Status written = write_rows(memory, std::move(all->kvs), {});
  const auto filled = written ? memory.catch_up() : written.error();
  if (!filled) return filled.error();
  draft.filled_ = *filled;
  return draft;
}

store::Revision Draft::revision_of(const std::string& key) const {
  const auto found = revisions_.find(key);
  return found == revisions_.end() ? 0 : found->second;
}

// Returns the rows changed in `memory`, split into those written in advance and those of the final commit. Node rows
// wait for the final commit, so that rolling back a failed publish() leaves the nodes' computers unchanged.
Result<Draft::Difference> Draft::compare(store::Store& memory) const {
  auto all = memory.range(whole_store());
  if (!all) return all.error();
  const auto is_new_cluster = [&](const store::Kv& row) {
    return row.key.starts_with(keys::kClusters) && !revisions_.contains(row.key);
  };
  if (std::ranges::count_if(all->kvs, is_new_cluster) != 1)
    return cause::keep(Error::InvalidState, "A buffer of an existing state must get exactly one new cluster.");
  const store::Kv cluster = *std::ranges::find_if(all->kvs, is_new_cluster);
  const std::string id = cluster.key.substr(keys::kClusters.size());
  Difference found{id, decode(cluster.value).value_or(Record{}).text(value::kName), {}, {}};
  for (const auto& [key, revision] : revisions_) {
    if (std::ranges::binary_search(all->kvs, key, {}, &store::Kv::key)) continue;
    found.last.guards.push_back({.key = key, .number = revision});
    found.last.then.emplace_back(store::Delete{key});
  }
  const std::string node_keys = keys::reg_objects(id, ObjectKind::Node), node_rows = keys::run_nodes(id);
  for (store::Kv& row : all->kvs) {
    if (row.mod_rev <= filled_) continue;
    const bool is_own = keys::cluster_of(row.key) == id;
    if (is_own && !row.key.starts_with(node_keys) && !row.key.starts_with(node_rows)) {
      found.ahead.push_back(std::move(row));
      continue;
    }
    if (!is_own && row.key != keys::kSeq && row.key != cluster.key)
      found.last.guards.push_back({.key = row.key, .number = revision_of(row.key)});
    found.last.then.emplace_back(store::Put{std::move(row.key), std::move(row.value)});
  }
  return found;
}

Status Draft::publish(store::Store& memory, Context folder, store::Owners& owners) const {
  auto found = compare(memory);
  if (!found) return found.error();
  const Attempt attempt{make_guid(folder.clock, folder.random), found->cluster_id, AttemptKind::Create, {}};
  const auto hold = owners.hold(attempt.id);
  if (!hold) return hold.error();
  const auto reserved = reserve_for_draft(folder, attempt, found->name, revision_of(std::string(keys::kSeq)));
  if (!reserved) return reserved.error();
  found->last.generation = generation_;
  found->last.guards.push_back({.key = std::string(keys::kSeq), .number = *reserved});
  // Fail the commit if the IP addresses in use or the hosted resource DLLs have changed. The guard on the global
  // sequence key does not detect these changes.
  const std::string addresses(keys::kAddresses);
  found->last.guards.push_back(
      {.key = addresses, .end = store::prefix_end(addresses), .cmp = store::Guard::Cmp::Lt, .number = copied_ + 1});
  found->last.guards.push_back({.key = kOfferedDlls});
  found->last.then.emplace_back(store::Delete{keys::attempt(attempt.id)});
  const Status written = write_rows(folder.store, std::move(found->ahead), {}, generation_);
  const auto published = written ? folder.store.txn(found->last) : written.error();
  if (published && published->succeeded) return {};
  {
    const cause::Interlude of_the_failure;
    (void)undo_create(folder, attempt.id, attempt.cluster_id);  // if this fails, another process rolls back later
  }
  return published || written.error() == Error::ObjectAlreadyExists ? folder_has_changed() : published.error();
}

}  // namespace clus::model

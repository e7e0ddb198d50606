#include "model/state/resources/resource_rows.hpp"

#include <set>

#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/state/addresses/address_index.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/resources/group_members.hpp"
#include "model/state/resources/order_rows.hpp"
#include "model/state/resources/real_rows.hpp"
#include "model/state/resources/virtual_disks.hpp"

namespace clus::model {
namespace {

constexpr std::uint32_t kNotWanted = 0, kWanted = 1;

void write_contains(Transaction& tx, const std::string& cluster_id, const std::string& group_id, auto&& edit) {
  const std::string key = keys::reg_group(cluster_id, group_id);
  auto record = tx.read(key);
  if (!record) return;
  auto contains = record->list("Contains");
  edit(contains);
  record->set_list("Contains", contains);
  tx.write(key, *record);
}

}  // namespace

Record new_resource_row(Transaction& tx, const std::string& cluster_id, const std::string& id, std::string_view type,
                        const std::string& group_id) {
  Record row;
  row.set_number(value::kState, static_cast<std::uint32_t>(ResourceState::Offline));
  row.set_number(value::kStatus, 0);
  row.set_text(value::kGroup, group_id);
  if (!is_real_type(type) || !is_real(tx, cluster_id)) return row;
  row.set_text(kRunnerValue, kMachineRunner);
  if (same_name(type, "Generic Script")) {
    row.set_number(kLacksTimeouts, 1);
    row.set_text(kInstance, id);
  }
  if (same_name(type, "Generic Script") || same_name(type, "Generic Service")) row.set_number(kNeverStarted, 1);
  if (same_name(type, "Generic Service") || same_name(type, "Generic Application"))
    row.set_number(kLimitsFirstCheck, 1);
  return row;
}

void set_persistent_state(Transaction& tx, const std::string& object_key, bool wanted) {
  auto record = tx.read(object_key);
  if (!record || record->number("PersistentState", ~0u) == (wanted ? kWanted : kNotWanted)) return;
  record->set_number("PersistentState", wanted ? kWanted : kNotWanted);
  tx.write(object_key, *record);
}

bool is_core(Transaction& tx, const std::string& cluster_id, const std::string& id) {
  const auto row = tx.read(keys::run_resource(cluster_id, id));
  return row && row->number(value::kCore) != 0;
}

void erase_resource(Transaction& tx, const std::string& cluster_id, const std::string& id) {
  set_addresses(tx, {cluster_id, {}, id}, {});
  erase_object(tx, cluster_id, ObjectKind::Resource, id);
  tx.erase(keys::run_resource(cluster_id, id));
  DependencyGraph(tx, cluster_id, kResourceDependencies).set(id, {});
  StoredFaults(tx, cluster_id).remove([&](const faults::Fault& fault) { return fault.id == id; });
}

void put_into_group(Transaction& tx, const std::string& cluster_id, const std::vector<std::string>& ids,
                    const std::string& group_id) {
  const std::string key = keys::reg_group(cluster_id, group_id);
  auto record = tx.read(key);
  if (!record) return;
  add_members(*record, ids);
  tx.write(key, *record);
}

void take_out_of_group(Transaction& tx, const std::string& cluster_id, const std::vector<std::string>& ids,
                       const std::string& group_id) {
  const std::set<std::string> taken(ids.begin(), ids.end());
  write_contains(tx, cluster_id, group_id,
                 [&](auto& all) { std::erase_if(all, [&](const std::string& each) { return taken.contains(each); }); });
}

void move_to_group(Transaction& tx, const std::string& cluster_id, const std::vector<std::string>& ids,
                   const std::string& from, const std::string& to) {
  for (const std::string& id : ids) {
    const std::string key = keys::run_resource(cluster_id, id);
    auto row = tx.read(key);
    if (!row) continue;
    row->set_text(value::kGroup, to);
    tx.write(key, *row);
    end_maintenance(tx, cluster_id, id);
  }
  take_out_of_group(tx, cluster_id, ids, from);
  put_into_group(tx, cluster_id, ids, to);
}

Rows resources_of_types(Transaction& tx, const std::string& cluster_id, Terms types) {
  for (std::string& type : types) type = fold_case(type);
  return tx.find(indexes::kResourcesByType, cluster_id, types);
}

}  // namespace clus::model

#include "model/hosting/dll_types.hpp"

#include <map>
#include <set>
#include <utility>

#include "base/cause.hpp"
#include "base/text.hpp"
#include "failover/running.hpp"
#include "model/catalog/names.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/journal.hpp"
#include "model/hosting/reports.hpp"
#include "model/hosting/runners/dll.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/dll_rows.hpp"
#include "model/state/resources/real_rows.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

// Removes `type` from a list in the cluster's row. Returns whether it was listed.
bool take_off_list(Record& cluster, const char* list, const std::string& type) {
  std::vector<std::string> types = cluster.list(list);
  if (std::erase_if(types, [&](const std::string& each) { return same_name(each, type); }) == 0) return false;
  if (types.empty())
    cluster.remove(list);
  else
    cluster.set_list(list, types);
  return true;
}

// Adds `type` to a list in the cluster's row. Returns false if it was already listed.
bool put_on_list(Record& cluster, const char* list, const std::string& type) {
  std::vector<std::string> types = cluster.list(list);
  if (is_among(types, type)) return false;
  types.push_back(type);
  cluster.set_list(list, types);
  return true;
}

void unmark_type(Transaction& tx, const std::string& cluster_id, Record cluster, const std::string& type) {
  if (!take_off_list(cluster, kDllTypes, type)) return;
  take_off_list(cluster, kUnclaimedTypes, type);
  if (cluster.find(kDllTypes) == nullptr) cluster.remove(kSupervisor);
  tx.write(keys::cluster(cluster_id), cluster);
}

// Maps a group ID to the IDs of resources in that group.
using ResourcesInGroups = std::map<std::string, std::set<std::string>>;

ResourcesInGroups resources_by_group(Transaction& tx, const std::string& cluster_id,
                                     const std::vector<std::string>& types) {
  ResourcesInGroups found;
  if (types.empty()) return found;
  for (const auto& [at, key] : resources_of_types(tx, cluster_id, types)) {
    if (const auto row = tx.read(keys::run_resource(cluster_id, key.name)))
      found[row->text(value::kGroup)].insert(key.name);
  }
  return found;
}

// Applies `change` to the group's resources that are in `ids`, and then advances the group.
template <class Change>
void change_each(Hosting& hosting, const std::string& group_id, const std::set<std::string>& ids,
                 const Change& change) {
  auto group = hosting.load(group_id);
  if (!group) return;
  for (failover::Resource& resource : group->resources)
    if (ids.contains(resource.id)) change(resource);
  hosting.advance(*group);
}

// Calls `visit` for as many groups with resources of the event's types as fit in this transaction. Returns whether all
// are done.
template <class Visit>
bool visit_batch(Transaction& tx, const std::string& cluster_id, GroupEvent& event, const Visit& visit) {
  GroupBatch batch(tx, event);
  for (const auto& [group_id, ids] : resources_by_group(tx, cluster_id, event.types)) {
    if (event.has_passed(group_id)) continue;
    if (!batch.take(group_id)) return false;
    visit(group_id, ids);
  }
  return true;
}

void change_runner(Transaction& tx, Context context, const std::string& cluster_id, std::vector<std::string> types,
                   std::string runner) {
  Hosting(tx, context, cluster_id)
      .raise({.kind = GroupEvent::Kind::RunnerChanged, .types = std::move(types), .runner = std::move(runner)});
}

bool is_any_active(Transaction& tx, const std::string& cluster_id, const ResourcesInGroups& resources) {
  for (const auto& [group_id, ids] : resources)
    for (const std::string& id : ids)
      if (failover::is_active(running_in(tx.read(keys::run_resource(cluster_id, id)).value_or(Record{})))) return true;
  return false;
}

void drop_calls(Transaction& tx, const std::string& cluster_id) {
  if (const std::string calls = prefix_of_dll_calls(cluster_id); tx.any(calls)) tx.erase_all(calls);
}

}  // namespace

Status check_dll_type(const std::string& type) {
  constexpr std::size_t kLongest = 255;  // the length limit of a registry key name
  if (!check_object_name(type) || type.find('\\') != std::string::npos || to_utf16(type).size() > kLongest)
    return cause::keep(Error::InvalidName, "Invalid resource type name " + in_quotes(printable(type)) +
                                               ". A name has 1 to 255 visible characters, and no backslash.");
  if (find_standard_type(type) != nullptr)
    return cause::keep(
        Error::InvalidRequest,
        "The resource type " + in_quotes(type) + " is built into the cluster. Give the type of your DLL another name.");
  return {};
}

Status offer_dlls(Context context, const DllOffer& offer) {
  return run(context, {}, [&](Transaction& tx) -> Status {
    Record row;
    row.set_text(kSupervisor, offer.supervisor);
    for (const DllType& type : offer.types) put_on_list(row, kDllTypes, type.name);
    if (offer.types.empty())
      tx.erase(kOfferedDlls);
    else
      tx.write(kOfferedDlls, row);
    return {};
  });
}

Status hand_to_dlls(Context context, const std::string& cluster_id, const DllOffer& offer, MissingTypes missing) {
  return change_on_time(context, cluster_id, [&](Transaction& tx, Context looking) -> Status {
    const auto before = standing_cluster(tx, cluster_id);
    if (!before) return before.error();
    Record cluster = *before;
    std::vector<std::string> handed;
    for (const DllType& type : offer.types) {
      if (!tx.exists(keys::reg_object(cluster_id, ObjectKind::ResourceType, type.name))) {
        if (missing == MissingTypes::Stay) continue;
        write_type(tx, cluster_id, {type.name, type.name, type.dll_name});
        touch_holder(tx, cluster_id, ObjectKind::ResourceType);
        put_on_list(cluster, kUnclaimedTypes, type.name);
      }
      if (put_on_list(cluster, kDllTypes, type.name)) handed.push_back(type.name);
    }
    if (cluster.find(kDllTypes) == nullptr) return {};
    if (cluster.text(kSupervisor) != offer.supervisor) {
      cluster.set_text(kSupervisor, offer.supervisor);
      drop_calls(tx, cluster_id);
      handed = cluster.list(kDllTypes);
    }
    if (cluster == *before) return {};
    tx.write(keys::cluster(cluster_id), cluster);
    change_runner(tx, looking, cluster_id, handed, is_real(cluster) ? kMachineRunner : kDllRunner);
    return {};
  });
}

Status supervisor_has_left(Context context, const std::string& cluster_id, const std::string& supervisor) {
  return change_on_time(context, cluster_id, [&](Transaction& tx, Context looking) -> Status {
    auto cluster = standing_cluster(tx, cluster_id);
    if (!cluster || cluster->text(kSupervisor) != supervisor) return {};
    cluster->remove(kSupervisor);
    tx.write(keys::cluster(cluster_id), *cluster);
    drop_calls(tx, cluster_id);
    Hosting(tx, looking, cluster_id)
        .raise({.kind = GroupEvent::Kind::SupervisorLeft, .types = cluster->list(kDllTypes)});
    return {};
  });
}

Status forget_dll(Context context, const std::string& cluster_id, const std::string& type) {
  return change_on_time(context, cluster_id, [&](Transaction& tx, Context looking) -> Status {
    const auto cluster = complete_cluster(tx, cluster_id);
    if (!cluster) return cluster.error();
    if (!is_among(cluster->list(kDllTypes), type))
      return cause::keep(Error::ResourceTypeNotFound,
                         "No resource DLL runs a type " + in_quotes(printable(type)) + " in this cluster.");
    if (!cluster->text(kSupervisor).empty())
      return cause::keep(Error::InvalidState,
                         "The resource DLLs of this cluster are being hosted. Stop \"clusctl dll host\" first.");
    if (is_real(*cluster) && is_any_active(tx, cluster_id, resources_by_group(tx, cluster_id, {type})))
      return cause::keep(Error::InvalidState, "A machine runs a resource of this type. Take them all offline first.");
    unmark_type(tx, cluster_id, *cluster, type);
    change_runner(tx, looking, cluster_id, {type}, {});
    return {};
  });
}

bool apply_loss_of_supervisor(Transaction& tx, Hosting& hosting, const std::string& cluster_id, GroupEvent& event) {
  return visit_batch(tx, cluster_id, event, [&](const std::string& group_id, const std::set<std::string>& ids) {
    change_each(hosting, group_id, ids, [&](const failover::Resource& each) {
      if (failover::is_active(each)) hosting.dispatch().deliver(each.id, report_without_dll(each));
    });
  });
}

// Switches the resources of the event's types to a new executor, such as a DLL instead of the simulation. They are
// reset to Offline, and start again if their desired state is online.
bool apply_change_of_runner(Transaction& tx, Hosting& hosting, const std::string& cluster_id, GroupEvent& event) {
  return visit_batch(tx, cluster_id, event, [&](const std::string& group_id, const std::set<std::string>& ids) {
    for (const std::string& id : ids) {
      const std::string key = keys::run_resource(cluster_id, id);
      Record row = tx.read(key).value_or(Record{});
      put_text(row, kRunnerValue, event.runner);
      tx.write(key, row);
    }
    change_each(hosting, group_id, ids, failover::rest);
  });
}

bool claim_type(Transaction& tx, const std::string& cluster_id, const std::string& type) {
  Record cluster = tx.read(keys::cluster(cluster_id)).value_or(Record{});
  if (!take_off_list(cluster, kUnclaimedTypes, type)) return false;
  tx.write(keys::cluster(cluster_id), cluster);
  return true;
}

// Binds a newly registered resource type to its DLL, if a supervisor process has announced one; the engine checks later
// whether that process still lives. Real clusters ignore announcements, because any local user can write one.
void type_is_made(Transaction& tx, const std::string& cluster_id, const std::string& type) {
  Record cluster = tx.read(keys::cluster(cluster_id)).value_or(Record{});
  if (is_real(cluster)) return;
  const auto offer = tx.rely_on(kOfferedDlls) != 0 ? tx.read(kOfferedDlls) : std::nullopt;
  if (!offer || !is_among(offer->list(kDllTypes), type)) return;
  if (cluster.find(kDllTypes) == nullptr) cluster.set_text(kSupervisor, offer->text(kSupervisor));
  put_on_list(cluster, kDllTypes, type);
  tx.write(keys::cluster(cluster_id), cluster);
}

// Unbinds a deleted resource type from its DLL. A real cluster keeps the binding, or the type would be simulated if it
// were registered again.
void type_is_deleted(Transaction& tx, const std::string& cluster_id, const std::string& type) {
  const Record cluster = tx.read(keys::cluster(cluster_id)).value_or(Record{});
  if (is_real(cluster))
    claim_type(tx, cluster_id, type);
  else
    unmark_type(tx, cluster_id, cluster, type);
}

std::string runner_of_dll(const Record& cluster, const std::string& type) {
  if (!is_among(cluster.list(kDllTypes), type)) return {};
  return is_real(cluster) ? kMachineRunner : kDllRunner;
}

}  // namespace clus::model

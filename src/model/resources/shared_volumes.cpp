#include "model/resources/shared_volumes.hpp"

#include <algorithm>
#include <unordered_set>

#include "base/limit.hpp"
#include "base/text.hpp"
#include "failover/candidates.hpp"
#include "failover/needs.hpp"
#include "model/groups/groups.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/obstacles.hpp"
#include "model/hosting/settle.hpp"
#include "model/ground/keys.hpp"
#include "model/resources/disks.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/backup_mode.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/state/standing.hpp"
#include "model/state/resources/virtual_disks.hpp"
#include "model/state/nodes/witness.hpp"

namespace clus::model {
namespace {

// A transaction that changes one resource that is there.
template <class Body>
Status change(Context context, const std::string& cluster_id, const std::string& id, Body&& body) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    auto resource = tx.read(keys::reg_resource(cluster_id, id));
    auto row = tx.read(keys::run_resource(cluster_id, id));
    if (!resource || !row) return refusal::kResourceGone;
    return body(tx, *resource, *row);
  });
}

bool is_online(const Record& row) { return row.number(value::kState) == static_cast<std::uint32_t>(ResourceState::Online); }

std::uint32_t type_of_group(Transaction& tx, const std::string& cluster_id, const std::string& id) {
  const auto group = tx.read(keys::reg_group(cluster_id, id));
  return group ? group->number("GroupType") : 0;
}

Error objection(Transaction& tx, Hosting& hosting, const std::string& cluster_id, const Record& resource, const Record& row) {
  if (is_shared_volume(resource)) return Error::ObjectAlreadyExists;
  if (!same_name(resource.text("Type"), kDiskType)) return refusal::kTypeNotSupported;
  if (is_witness(tx, cluster_id, resource.name)) return Error::QuorumResource;
  const auto member = hosting.load_resource_with_group(resource.name, Hosting::Extent::Excerpt);
  if (!member) return Error::InvalidRequest;
  const failover::Group& group = member->group;
  if (const std::uint32_t type = type_of_group(tx, cluster_id, group.id); type != kGroupTypeStorage) {
    const bool serves_a_role = type != kGroupTypeCore && group.resources.size() > 1;
    return serves_a_role ? Error::InvalidRequest : Error::NotInAvailableStorage;
  }
  if (!is_online(row)) return Error::ResourceNotOnline;
  if (maintenance_mode(tx, cluster_id, resource.name) != 0) return Error::InvalidRequest;
  for (std::size_t i = 0; i < group.resources.size(); ++i) {
    const auto needs = failover::with_needs(group, i);          // itself among them
    if (i == member->at && needs.size() > 1) return Error::InvalidRequest;
    if (i != member->at && needs.contains(member->at)) return Error::DependentExists;
  }
  return objection_to_transfer(group, failover::Group{}, hosting.world());   // the volume gets a new group
}

bool is_taken(const Disks& disks, const std::string& name, const std::string& but) {
  return std::any_of(disks.begin(), disks.end(),
                     [&](const VirtualDisk& disk) { return disk.resource_id != but && same_name(disk.volume, name); });
}

std::string free_name(Transaction& tx, const std::string& cluster_id) {
  std::unordered_set<std::string> taken;
  for (const auto& [key, disk] : resources_of_types(tx, cluster_id, {kDiskType}))
    taken.insert(fold_case(disk.text(kSharedVolume)));
  for (std::size_t number = 1;; ++number)
    if (const std::string name = "Volume" + std::to_string(number); !taken.contains(fold_case(name))) return name;
}

constexpr std::size_t kLongestFolder = 200;      // characters; with what stands before it within MAX_PATH

// The name of a folder: what may stand between two backslashes of a path.
bool is_folder(const std::string& name) {
  if (name.empty() || name.back() == '.' || name.back() == ' ') return false;
  return std::none_of(name.begin(), name.end(), [](char c) {
    return static_cast<unsigned char>(c) < 0x20 || std::string_view("\\/:*?\"<>|").find(c) != std::string_view::npos;
  });
}

const char* value_of(VolumeMode mode) {
  switch (mode) {
    case VolumeMode::Backup: return value::kBackup;
    case VolumeMode::Redirected: return value::kRedirected;
    case VolumeMode::Maintenance: break;
  }
  return value::kVolumeMaintenance;
}

void clear_modes(Record& row) {
  for (const VolumeMode mode : {VolumeMode::Backup, VolumeMode::Redirected, VolumeMode::Maintenance}) row.remove(value_of(mode));
}

// The same as change(), for a shared volume that is online.
template <class Body>
Status change_mode(Context context, const std::string& cluster_id, const std::string& id, Body&& body) {
  return change(context, cluster_id, id, [&](Transaction& tx, Record& resource, Record& row) -> Status {
    if (!is_shared_volume(resource)) return Error::NotSharedVolume;
    if (!is_online(row)) return Error::ResourceNotOnline;
    return body(tx, row);
  });
}

Status set_backup(Context context, const std::string& cluster_id, const std::string& id, Backup backup, std::uint32_t delay_s) {
  const Status set = change_mode(context, cluster_id, id, [&](Transaction& tx, Record& row) -> Status {
    const std::int64_t until_ms = delay_s == 0 ? 0 : context.clock.now() + std::int64_t{delay_s} * 1'000;
    if (write_backup(tx, cluster_id, id, backup, until_ms)) Hosting(tx, context, cluster_id).put_on_agenda(row.text(value::kGroup));
    return {};
  });
  return and_settle(set, context, cluster_id);
}

}  // namespace

Status add_shared_volume(Context context, const std::string& cluster_id, const std::string& resource_id) {
  const std::string group_id = make_guid(context.clock, context.random);
  return change(context, cluster_id, resource_id, [&](Transaction& tx, Record& resource, Record& row) -> Status {
    Hosting hosting(tx, context, cluster_id);
    if (const Error error = objection(tx, hosting, cluster_id, resource, row); error != Error::None) return error;
    const std::string storage = row.text(value::kGroup);
    const Record storage_row = tx.read(keys::run_group(cluster_id, storage)).value_or(Record{});
    const auto owner = Backlog(tx, cluster_id).place_of(storage, storage_row).owner();
    const auto id = disk_id(tx.read(keys::reg_parameters(cluster_id, resource_id)).value_or(Record{}));
    if (!id) return Error::DiskNotCsvCapable;
    resource.set_text(kSharedVolume, free_name(tx, cluster_id));
    resource.set_text(kSharedVolumeGuid, volume_guid(*id));
    resource.remove("DriveLetter");
    tx.write(keys::reg_resource(cluster_id, resource_id), resource);
    set_persistent_state(tx, keys::reg_resource(cluster_id, resource_id), true);
    write_new_group(tx, cluster_id, group_id, group_id, kGroupTypeSharedVolume, owner);
    move_to_group(tx, cluster_id, {resource_id}, storage, group_id);
    hosting.put_on_agenda(group_id);
    return {};
  });
}

Status remove_shared_volume(Context context, const std::string& cluster_id, const std::string& resource_id) {
  const Status removed = change(context, cluster_id, resource_id, [&](Transaction& tx, Record& resource, Record& row) -> Status {
    if (!is_shared_volume(resource)) return Error::InvalidRequest;
    if (row.number(value::kBackup) != 0) return Error::BackupInProgress;
    Hosting hosting(tx, context, cluster_id);
    const std::string from = row.text(value::kGroup), storage = group_of_type(tx, cluster_id, kGroupTypeStorage);
    const auto source = hosting.load(from), target = hosting.load(storage);
    if (!source || !target) return Error::GroupNotFound;
    if (source->resources.size() != 1) return Error::InvalidRequest;  // its group would be deleted under the others
    if (const Error error = objection_to_transfer(*source, *target, hosting.world()); error != Error::None) return error;
    resource.remove(kSharedVolume);
    resource.remove(kSharedVolumeGuid);
    tx.write(keys::reg_resource(cluster_id, resource_id), resource);
    clear_modes(row);
    tx.write(keys::run_resource(cluster_id, resource_id), row);
    if (source->place.owner() != target->place.owner()) {
      if (const Status ended = hosting.withdraw({*source, 0}, target->place.owner()); !ended) return ended;
    }
    move_to_group(tx, cluster_id, {resource_id}, from, storage);
    erase_group(tx, hosting, cluster_id, from);
    hosting.put_on_agenda(storage);
    return {};
  });
  return and_settle(removed, context, cluster_id);
}

Status rename_shared_volume(Context context, const std::string& cluster_id, const std::string& resource_id, const std::string& name) {
  if (to_utf16(name).size() > kLongestFolder)
    return limit::exceeded(Error::InvalidName, "The name of the volume has", limit::count(kLongestFolder, "characters"), "Shorten it.");
  if (!is_folder(name)) return Error::InvalidName;
  return change(context, cluster_id, resource_id, [&](Transaction& tx, Record& resource, Record&) -> Status {
    if (!is_shared_volume(resource)) return Error::NotSharedVolume;
    if (is_taken(read_disks(tx, cluster_id), name, resource_id)) return Error::ObjectAlreadyExists;
    resource.set_text(kSharedVolume, name);
    tx.write(keys::reg_resource(cluster_id, resource_id), resource);
    return {};
  });
}

Status set_volume_mode(Context context, const std::string& cluster_id, const std::string& resource_id, VolumeMode mode, bool on) {
  if (mode == VolumeMode::Backup) return set_backup(context, cluster_id, resource_id, on ? Backup::Running : Backup::None, 0);
  return change_mode(context, cluster_id, resource_id, [&](Transaction& tx, Record& row) -> Status {
    if (mode == VolumeMode::Redirected && row.number(value::kVolumeMaintenance) != 0) return Error::InvalidRequest;
    if (mode == VolumeMode::Redirected && row.number(value::kBackup) != 0) return Error::BackupInProgress;
    if ((row.number(value_of(mode)) != 0) == on) return {};
    if (on) row.set_number(value_of(mode), 1);
    else row.remove(value_of(mode));
    tx.write(keys::run_resource(cluster_id, resource_id), row);
    if (mode == VolumeMode::Maintenance) resume_health_checks(tx, context, cluster_id, resource_id);
    return {};
  });
}

Status announce_backup(Context context, const std::string& cluster_id, const std::string& resource_id, std::uint32_t delay_s) {
  return set_backup(context, cluster_id, resource_id, Backup::Announced, delay_s);
}

}  // namespace clus::model

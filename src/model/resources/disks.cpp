#include "model/resources/disks.hpp"

#include <string_view>

#include "model/hosting/hosting.hpp"
#include "model/ground/keys.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/refusals.hpp"
#include "model/state/standing.hpp"
#include "model/state/resources/virtual_disks.hpp"
#include "model/state/nodes/witness.hpp"

namespace clus::model {
namespace {

constexpr std::string_view kTaken = "ABC";            // by every computer itself

Error maintenance_objection(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  const auto row = tx.read(keys::run_resource(cluster_id, resource_id));
  if (!row) return refusal::kResourceGone;
  if (is_witness(tx, cluster_id, resource_id)) return Error::InvalidRequest;
  return row->number(value::kState) == static_cast<std::uint32_t>(ResourceState::Online) ? Error::None : Error::InvalidState;
}

Status give_letter(Transaction& tx, const std::string& cluster_id, const std::string& resource_id, char letter) {
  const std::string key = keys::reg_resource(cluster_id, resource_id);
  auto resource = tx.read(key);
  if (!resource) return refusal::kResourceGone;
  if (is_shared_volume(*resource)) return Error::UseSharedVolumesApi;
  if (kTaken.find(letter) != std::string_view::npos) return Error::AlreadyExists;
  for (const VirtualDisk& other : read_disks(tx, cluster_id))
    if (letter != 0 && other.letter == letter && other.resource_id != resource_id) return Error::AlreadyExists;
  if (letter == 0) resource->remove(kDriveLetter);
  else resource->set_text(kDriveLetter, std::string(1, letter));
  tx.write(key, *resource);
  follow_drive_letter(tx, cluster_id, resource_id, letter);
  return {};
}

}  // namespace

Status set_drive_letter(Context context, const std::string& cluster_id, const std::string& resource_id, char letter) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    return give_letter(tx, cluster_id, resource_id, letter);
  });
}

Status change_drive_letter(Context context, const std::string& cluster_id, char from, char to) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    for (const VirtualDisk& disk : read_disks(tx, cluster_id))
      if (disk.letter == from) return give_letter(tx, cluster_id, disk.resource_id, to);
    return Error::FileNotFound;
  });
}

void resume_health_checks(Transaction& tx, Context context, const std::string& cluster_id,
                          const std::string& resource_id) {
  if (!StoredFaults(tx, cluster_id).all().empty()) Hosting(tx, context, cluster_id).put_group_of_on_agenda(resource_id);
}

Status check_maintenance(Context context, const std::string& cluster_id, const std::string& resource_id) {
  return run(context, {keys::seq(cluster_id)},
             [&](Transaction& tx) -> Status { return maintenance_objection(tx, cluster_id, resource_id); });
}

Status set_maintenance(Context context, const std::string& cluster_id, const std::string& resource_id, std::uint32_t mode) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    if (const Error error = maintenance_objection(tx, cluster_id, resource_id); error != Error::None) return error;
    const std::string key = keys::reg_parameters(cluster_id, resource_id);
    Record parameters = tx.read(key).value_or(Record{"Parameters", {}});
    if (maintenance_mode(tx, cluster_id, resource_id) == mode) return {};
    parameters.set_number(kMaintenanceMode, mode);
    tx.write(key, parameters);
    begin_maintenance(tx, cluster_id, resource_id);
    resume_health_checks(tx, context, cluster_id, resource_id);
    return {};
  });
}

}  // namespace clus::model

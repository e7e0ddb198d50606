// Control codes of cluster shared volumes. Of a disk that is none they are no function, as MS-CMRP says.
#include <iterator>

#include "api/control/answers.hpp"
#include "api/edge/text_io.hpp"
#include "model/properties/property_list.hpp"
#include "model/resources/shared_volumes.hpp"
#include "model/state/resources/virtual_disks.hpp"

namespace clus::api {
namespace {

using model::VirtualDisk;
using model::VolumeMode;

template <class T>
model::ListedValue listed(const T& data) {
  return {CLUSPROP_SYNTAX_LIST_VALUE_BINARY, std::string(reinterpret_cast<const char*>(&data), sizeof data)};
}

// A text in a field that may have no end.
std::string text_in(const WCHAR* field, std::size_t capacity) {
  std::vector<WCHAR> units(field, field + capacity);
  units.push_back(0);
  const auto text = read_text(units.data(), units.size());
  return text ? *text : std::string();
}

// InvalidFunction: it is no disk, or no shared volume; ResourceNotOnline.
Result<VirtualDisk> volume_of(const Request& request, bool online) {
  const auto key = request.key();
  if (!key) return key.error();
  const auto disks = request.disks();
  if (!disks) return disks.error();
  const VirtualDisk* const disk = (*disks)->of_resource(key->name);
  if (!disk || disk->volume.empty() || !disk->id) return Error::InvalidFunction;
  if (online && !disk->online) return Error::ResourceNotOnline;
  return *disk;
}

bool is_named(const VirtualDisk& disk, std::string name) {
  if (!name.empty() && name.back() != '\\') name += '\\';
  return model::same_name(name, model::mount_point(disk)) || model::same_name(name, model::volume_path(*disk.id)) ||
         model::same_name(name, disk.volume + '\\');
}

Bytes set_mode(const Request& request, VolumeMode mode, bool on) {
  return done(model::set_volume_mode(request.context(), request.cluster_id(), request.id(), mode, on));
}

// Answers with the GUID path of the volume, if the caller has a buffer.
Bytes set_redirected(const Request& request, bool on) {
  const auto disk = volume_of(request, true);
  if (!disk) return disk.error();
  const auto name = request.text();
  if (!name) return name.error();
  if (!is_named(*disk, *name)) return Error::InvalidParameter;
  const Bytes set = set_mode(request, VolumeMode::Redirected, on);
  return set && request.output_cb != 0 ? Bytes(model::text_bytes(model::volume_path(*disk->id))) : set;
}

CLUSTER_CSV_VOLUME_FAULT_STATE fault_of(const VirtualDisk& disk) {
  if (disk.volume_maintenance) return VolumeStateInMaintenance;
  return disk.redirected || disk.backup ? VolumeStateNoDirectIO : VolumeStateNoFaults;
}

}  // namespace

Bytes is_shared_volume(const Request& request) {
  const auto key = request.key();
  if (!key) return key.error();
  if (!model::same_name(key->text("Type"), model::kDiskType)) return Error::InvalidFunction;
  return model::number_bytes(model::is_shared_volume(*key) ? TRUE : FALSE);
}

Bytes shared_volume_info(const Request& request) {
  const auto disk = volume_of(request, true);
  if (!disk) return disk.error();
  CLUS_CSV_VOLUME_INFO info = {};
  info.VolumeOffset.QuadPart = model::kPartitionOffset;
  info.PartitionNumber = model::kPartition;
  info.FaultState = fault_of(*disk);
  info.BackupState = disk->backup ? VolumeBackupInProgress : VolumeBackupNone;
  copy_field(model::shared_volume_path(disk->volume), info.szVolumeFriendlyName, MAX_PATH);
  copy_field(model::volume_path(*disk->id), info.szVolumeName, std::size(info.szVolumeName));
  return model::write_value_list({listed(info)});
}

Bytes shared_volume_names(const Request& request) {
  const auto disk = volume_of(request, false);
  if (!disk) return disk.error();
  CLUS_CSV_VOLUME_NAME info = {};
  info.VolumeOffset.QuadPart = static_cast<LONGLONG>(model::kPartitionOffset);
  copy_field(model::volume_path(*disk->id), info.szVolumeName, MAX_PATH);
  copy_field(model::shared_volume_path(disk->volume), info.szRootPath, std::size(info.szRootPath));
  return model::write_value_list({listed(info)});
}

Bytes set_volume_maintenance(const Request& request) {
  const auto disk = volume_of(request, true);
  if (!disk) return disk.error();
  const auto wanted = request.as<CLUS_CSV_MAINTENANCE_MODE_INFO>();
  if (!wanted || !is_named(*disk, text_in(wanted->VolumeName, MAX_PATH))) return Error::InvalidParameter;
  return set_mode(request, VolumeMode::Maintenance, wanted->InMaintenance != 0);
}

Bytes redirect_volume(const Request& request) { return set_redirected(request, true); }
Bytes end_redirection(const Request& request) { return set_redirected(request, false); }

Bytes set_backup_mode(const Request& request) {
  const auto disk = volume_of(request, true);
  if (!disk) return disk.error();
  const auto wanted = request.as<CLUS_SHARED_VOLUME_BACKUP_MODE>();
  if (!wanted || static_cast<DWORD>(wanted->BackupState) > VolumeBackupInProgress) return Error::InvalidParameter;
  if (!is_named(*disk, text_in(wanted->VolumeName, MAX_PATH))) return Error::InvalidParameter;
  if (wanted->BackupState == VolumeBackupNone) return set_mode(request, VolumeMode::Backup, false);
  return done(model::announce_backup(request.context(), request.cluster_id(), request.id(), wanted->DelayTimerInSecs));
}

// The volume by its offset, its id or one of its names, then the new name of its folder.
Bytes rename_volume(const Request& request) {
  const auto disk = volume_of(request, false);
  if (!disk) return disk.error();
  const auto wanted = request.as<CLUSTER_SHARED_VOLUME_RENAME_INPUT>();
  if (!wanted) return wanted.error();
  bool is_it = false;
  switch (wanted->InputType) {
    case ClusterSharedVolumeRenameInputTypeVolumeOffset: is_it = wanted->VolumeOffset == model::kPartitionOffset; break;
    case ClusterSharedVolumeRenameInputTypeVolumeGuid: is_it = is_named(*disk, text_in(wanted->VolumeGuid, std::size(wanted->VolumeGuid))); break;
    case ClusterSharedVolumeRenameInputTypeVolumeName: is_it = is_named(*disk, text_in(wanted->VolumeName, MAX_PATH)); break;
    case ClusterSharedVolumeRenameInputTypeVolumeId:
      is_it = model::same_name(text_in(wanted->VolumeId, MAX_PATH), disk->resource_id + ':' + std::to_string(model::kPartitionOffset));
      break;
    default: break;
  }
  if (!is_it) return Error::InvalidParameter;
  const Status renamed = model::rename_shared_volume(request.context(), request.cluster_id(), request.id(),
                                                     text_in(wanted->NewVolumeName, MAX_PATH));
  return renamed ? Bytes(std::string()) : renamed.error();
}

Bytes shared_volume_id(const Request& request) {
  const auto path = request.text();
  if (!path) return path.error();
  const auto disks = request.disks();
  if (!disks) return disks.error();
  const VirtualDisk* disk = (*disks)->of_path(*path);
  if (!disk || disk->volume.empty()) return Error::NotSharedVolume;
  return model::text_bytes(disk->resource_id + ':' + std::to_string(model::kPartitionOffset));
}

}  // namespace clus::api

// Control codes of disks. Layouts and answers are those of "Value Lists for Storage Class Resources" and of the pages of the codes.
#include <algorithm>
#include <cstdio>
#include <iterator>

#include "api/control/answers.hpp"
#include "api/edge/text_io.hpp"
#include "base/crc32.hpp"
#include "base/guid_text.hpp"
#include "model/hosting/maintenance.hpp"
#include "model/properties/property_list.hpp"
#include "model/registry/registry.hpp"
#include "model/resources/disks.hpp"
#include "model/state/resources/virtual_disks.hpp"
#include "model/state/refusals.hpp"
#include "setup/computer_plan.hpp"

namespace clus::api {
namespace {

using model::DiskId;
using model::VirtualDisk;

Result<model::SeenDisks> disks_of_nodes(const Request& request) {
  return model::disks_of_nodes(request.context(), request.cluster_id(), setup::configured_disks(request.target.cluster.engine->config()));
}

// A disk has the number of its place among those that nodes see, whether or not it is a resource. Others follow behind.
// Its private properties override what the configuration says of its space.
void add_configuration(const Request& request, const model::SeenDisks& seen, VirtualDisk& disk) {
  const auto& configured = request.target.cluster.engine->config().disks;
  const auto place = static_cast<std::uint32_t>(std::find(seen.known.begin(), seen.known.end(), *disk.id) - seen.known.begin());
  disk.number = place + (place == seen.known.size() ? disk.number : 1);
  if (place < configured.size()) disk.space = disk.space.or_else(configured[place].space);
}

std::uint64_t size_of(const VirtualDisk& disk) { return disk.space.size.value_or(DiskSpace::kDefaultSize); }

// The disk of a resource. InvalidFunction: it is none; FileNotFound: its properties do not say which.
Result<VirtualDisk> disk_of(const Request& request) {
  const auto key = request.key();
  if (!key) return key.error();
  const auto disks = request.disks();
  if (!disks) return disks.error();
  const VirtualDisk* const found = (*disks)->of_resource(key->name);
  if (!found) return Error::InvalidFunction;
  if (!found->id) return Error::FileNotFound;
  const auto seen = disks_of_nodes(request);
  if (!seen) return seen.error();
  VirtualDisk disk = *found;
  add_configuration(request, *seen, disk);
  return disk;
}

// InvalidFunction: the type is not that of disks.
Status check_type(const Request& request) {
  const auto key = request.key();
  if (!key) return key.error();
  return model::same_name(key->name, model::kDiskType) ? Error::None : Error::InvalidFunction;
}

// The disk on which the path lies that the type is asked about; nothing: on none.
Result<std::optional<VirtualDisk>> disk_at_path(const Request& request) {
  if (const Status right = check_type(request); !right) return right.error();
  const auto path = request.text();
  if (!path) return path.error();
  const auto disks = request.disks();
  if (!disks) return disks.error();
  const VirtualDisk* disk = (*disks)->of_path(*path);
  return disk ? std::optional(*disk) : std::nullopt;
}

// ---- value lists ----------------------------------------------------------------------------------------------------

GUID guid_of(const std::string& text) { return parse_guid<GUID>(text).value_or(GUID{}); }

// Returns a structure with nothing but the flags and the name of the device.
template <class Info>
Info bare_partition_info(const VirtualDisk& disk, const std::string& device) {
  Info info = {};
  info.dwFlags = CLUSPROP_PIFLAG_USABLE | CLUSPROP_PIFLAG_DEFAULT_QUORUM | CLUSPROP_PIFLAG_USABLE_FOR_CSV;
  if (disk.letter != 0) info.dwFlags |= CLUSPROP_PIFLAG_STICKY;
  copy_field(device, info.szDeviceName, MAX_PATH);
  return info;
}

template <class Info>
Info partition_info(const VirtualDisk& disk, const std::string& device_without_letter) {
  auto info = bare_partition_info<Info>(disk, disk.letter != 0 ? std::string{disk.letter, ':'} : device_without_letter);
  const std::string guid = model::volume_guid(*disk.id);
  copy_field(disk.space.label.value_or(""), info.szVolumeLabel, MAX_PATH);
  info.dwSerialNumber = crc_32(guid);
  info.rgdwMaximumComponentLength = 255;
  copy_field(disk.volume.empty() ? "NTFS" : "CSVFS", info.szFileSystem, std::size(info.szFileSystem));
  return info;
}

std::string numbers_of(const VirtualDisk& disk, const char* between) {
  return std::to_string(disk.number) + between + std::to_string(model::kPartition);
}

// The volume of a resource that is not online is not mounted, and nothing is known of it (MS-CMRP 2.2.3.11).
CLUS_PARTITION_INFO_EX partition_info_ex(const VirtualDisk& disk) {
  if (!disk.resource_id.empty() && !disk.online)
    return bare_partition_info<CLUS_PARTITION_INFO_EX>(disk, R"(\\?\GLOBALROOT\Device\Harddisk)" + numbers_of(disk, "\\Partition"));
  std::string volume = model::volume_path(*disk.id);
  volume.pop_back();
  auto info = partition_info<CLUS_PARTITION_INFO_EX>(disk, volume);
  const std::uint64_t size = size_of(disk) - model::kPartitionOffset;
  info.TotalSizeInBytes.QuadPart = size;
  info.FreeSizeInBytes.QuadPart = std::min(size, disk.space.free.value_or(size));
  info.DeviceNumber = disk.number;
  info.PartitionNumber = model::kPartition;
  info.VolumeGuid = guid_of(model::volume_guid(*disk.id));
  return info;
}

using Partition = model::ListedValue (*)(const VirtualDisk&);

model::ListedValue plain(const VirtualDisk& disk) {
  return {CLUSPROP_SYNTAX_PARTITION_INFO, bytes_of(partition_info<CLUS_PARTITION_INFO>(disk, "Disk" + numbers_of(disk, "Partition")))};
}
model::ListedValue extended(const VirtualDisk& disk) {
  return {CLUSPROP_SYNTAX_PARTITION_INFO_EX, bytes_of(partition_info_ex(disk))};
}
// The structure of the values before it, and behind that what has been added.
model::ListedValue extended_twice(const VirtualDisk& disk) {
  CLUS_PARTITION_INFO_EX2 more = {};
  more.GptPartitionId = disk.id->guid.empty() ? GUID{} : guid_of(disk.id->guid);
  return {CLUSPROP_SYNTAX_PARTITION_INFO_EX2, bytes_of(partition_info_ex(disk)) + bytes_of(more)};
}

void describe(const VirtualDisk& disk, Partition partition, std::vector<model::ListedValue>& out) {
  if (disk.id->guid.empty()) out.push_back({CLUSPROP_SYNTAX_DISK_SIGNATURE, model::number_bytes(disk.id->signature)});
  else out.push_back({CLUSPROP_SYNTAX_DISK_GUID, model::text_bytes("{" + disk.id->guid + "}")});
  out.push_back({CLUSPROP_SYNTAX_DISK_NUMBER, model::number_bytes(disk.number)});
  out.push_back({CLUSPROP_SYNTAX_DISK_SIZE, bytes_of(size_of(disk))});
  out.push_back(partition(disk));
}

Bytes info_of_disk(const Request& request, Partition partition) {
  const auto disk = disk_of(request);
  if (!disk) return disk.error();
  std::vector<model::ListedValue> values;
  describe(*disk, partition, values);
  return model::write_value_list(values);
}

// Those that the nodes share, and that are no resource.
Bytes disks_without_resource(const Request& request, Partition partition, bool only_shared = true) {
  if (const Status right = check_type(request); !right) return right.error();
  const auto disks = request.disks();
  if (!disks) return disks.error();
  std::vector<model::ListedValue> values;
  const auto seen = disks_of_nodes(request);
  if (!seen) return seen.error();
  for (const DiskId& id : only_shared ? seen->shared : seen->visible) {
    VirtualDisk disk;
    disk.id = id;
    if (std::any_of((*disks)->begin(), (*disks)->end(), [&](const VirtualDisk& other) { return other.id == disk.id; })) continue;
    add_configuration(request, *seen, disk);
    describe(disk, partition, values);
  }
  return model::write_value_list(values);
}

constexpr std::uint32_t kMbr = 1, kGpt = 2;  // CLUSDSK_DISKID_ENUM

// ID type, then the signature or the GUID, with room for the larger one.
std::string id_bytes(const DiskId& id) {
  if (!id.guid.empty()) return model::number_bytes(kGpt) + bytes_of(guid_of(id.guid));
  return model::number_bytes(kMbr) + model::number_bytes(id.signature) + std::string(sizeof(GUID) - 4, '\0');
}

// Succeeds if the input is the id of a disk that is configured, or that a resource has; else fails with `unknown`.
Bytes check_disk_id(const Request& request, Error unknown) {
  if (const Status right = check_type(request); !right) return right.error();
  const auto kind = request.as<std::uint32_t>();
  if (!kind) return kind.error();
  const std::size_t cb = sizeof *kind + (*kind == kGpt ? sizeof(GUID) : sizeof(DWORD));
  if (request.input.size() < cb) return Error::InvalidParameter;
  const auto disks = request.disks();
  if (!disks) return disks.error();
  const auto seen = disks_of_nodes(request);
  if (!seen) return seen.error();
  std::vector<DiskId> ids = seen->known;
  for (const VirtualDisk& disk : **disks)
    if (disk.id) ids.push_back(*disk.id);
  const auto is_meant = [&](const DiskId& id) { return id_bytes(id).starts_with(request.input.substr(0, cb)); };
  return std::any_of(ids.begin(), ids.end(), is_meant) ? Bytes(std::string()) : unknown;
}

// ---- drive letters --------------------------------------------------------------------------------------------------

constexpr DWORD kLetters = (DWORD{1} << 26) - 1, kTaken = 7;   // A, B and C are the system's

// 0: none. InvalidParameter: more than one, or what is none.
Result<char> letter_in(DWORD mask) {
  if ((mask & ~kLetters) != 0 || (mask & (mask - 1)) != 0) return Error::InvalidParameter;
  char letter = 0;
  for (int i = 0; i < 26; ++i)
    if (mask == DWORD{1} << i) letter = static_cast<char>('A' + i);
  return letter;
}

}  // namespace

Bytes disk_info(const Request& request) { return info_of_disk(request, plain); }
Bytes disk_info_ex(const Request& request) { return info_of_disk(request, extended); }
Bytes disk_info_ex2(const Request& request) { return info_of_disk(request, extended_twice); }
Bytes available_disks(const Request& request) { return disks_without_resource(request, plain); }
Bytes available_disks_ex(const Request& request) { return disks_without_resource(request, extended); }

// A storage pool has no disks here.
Bytes available_disks_by_pool(const Request& request) {
  const auto wanted = request.as<CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS_EX2_INPUT>();
  const bool by_pool = wanted && (wanted->dwFlags & CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS_EX2_FLAG_FILTER_BY_POOL) != 0;
  const bool all = wanted && (wanted->dwFlags & CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS_EX2_FLAG_INCLUDE_NON_SHARED_DISKS) != 0;
  const auto disks = disks_without_resource(request, extended, !all);
  return disks && by_pool ? Bytes(model::write_value_list({})) : disks;
}

Bytes disk_number(const Request& request) {
  const auto disk = disk_of(request);
  return disk ? Bytes(bytes_of(CLUS_DISK_NUMBER_INFO{disk->number, model::kSectorSize})) : disk.error();
}

Bytes disk_id(const Request& request) {
  const auto disk = disk_of(request);
  return disk ? Bytes(id_bytes(*disk->id)) : disk.error();
}

Bytes is_clusterable(const Request& request) { return check_disk_id(request, model::refusal::kWrongDisk); }

// No node keeps its programs from a simulated disk, so there is nothing to release.
Bytes release_ownership(const Request& request) { return check_disk_id(request, Error::FileNotFound); }

Bytes dirty_volumes(const Request& request) {
  const auto disk = disk_of(request);
  return disk ? Bytes(std::string()) : disk.error();
}

// A path on the disk of another resource that is offline is not found as a file, one on no disk of it not as a path.
Bytes is_path_valid(const Request& request) {
  const auto disk = disk_of(request);
  if (!disk) return disk.error();
  const auto path = request.text();
  if (!path) return path.error();
  if (const Status valid = check_path_text(*path); !valid) return valid.error();
  const auto disks = request.disks();
  if (!disks) return disks.error();
  const VirtualDisk* found = (*disks)->of_path(*path);
  if (found && found->resource_id == disk->resource_id) return std::string();
  return found && !found->online ? Error::FileNotFound : Error::PathNotFound;
}

Bytes mount_points(const Request& request) {
  const auto disk = disk_of(request);
  if (!disk) return disk.error();
  const auto partition = request.as<DWORD>();
  if (!partition || *partition != model::kPartition) return Error::InvalidParameter;
  const std::string place = model::mount_point(*disk);
  return text_list(place.empty() ? std::vector<std::string>() : std::vector{place});
}

Bytes set_drive_letter(const Request& request) {
  const auto disk = disk_of(request);
  if (!disk) return disk.error();
  const auto wanted = request.as<CLUS_STORAGE_SET_DRIVELETTER>();
  if (!wanted || wanted->PartitionNumber != model::kPartition) return Error::InvalidParameter;
  const auto letter = letter_in(wanted->DriveLetterMask & kLetters);   // MS-CMRP 2.2.3.16 ignores the other bits
  if (!letter) return letter.error();
  return done(model::set_drive_letter(request.context(), request.cluster_id(), request.id(), *letter));
}

Bytes free_drive_letters(const Request& request) {
  if (const Status right = check_type(request); !right) return right.error();
  const auto disks = request.disks();
  if (!disks) return disks.error();
  DWORD taken = kTaken;
  for (const VirtualDisk& disk : **disks)
    if (disk.letter >= 'A' && disk.letter <= 'Z') taken |= DWORD{1} << (disk.letter - 'A');
  return model::number_bytes(kLetters & ~taken);
}

Bytes remap_drive_letter(const Request& request) {
  if (const Status right = check_type(request); !right) return right.error();
  const auto wanted = request.as<CLUS_STORAGE_REMAP_DRIVELETTER>();
  if (!wanted) return wanted.error();
  const auto from = letter_in(wanted->CurrentDriveLetterMask), to = letter_in(wanted->TargetDriveLetterMask);
  if (!from || !to || *from == 0) return Error::InvalidParameter;
  return done(model::change_drive_letter(request.context(), request.cluster_id(), *from, *to));
}

Bytes disk_id_of_path(const Request& request) {
  const auto disk = disk_at_path(request);
  if (!disk) return disk.error();
  return *disk && (*disk)->id ? Bytes(id_bytes(*(*disk)->id)) : Error::PathNotFound;
}

Bytes resource_of_path(const Request& request) {
  const auto disk = disk_at_path(request);
  if (!disk) return disk.error();
  return *disk ? Bytes(model::text_bytes((*disk)->resource_id)) : Error::ResourceNotFound;
}

Bytes is_on_shared_volume(const Request& request) {
  const auto disk = disk_at_path(request);
  if (!disk) return disk.error();
  return *disk && !(*disk)->volume.empty() ? Bytes(std::string()) : Error::NotSharedVolume;
}

// The cluster only notes it: simulated nodes have no drives of their own to pool.
Bytes set_storage_spaces_direct(const Request& request) {
  const auto enabled = request.as<DWORD>();
  if (!enabled || *enabled > 1) return Error::InvalidParameter;
  const auto root = model::registry::open_root(request.context(), request.cluster_id());
  if (!root) return root.error();
  return done(model::registry::set_value(request.context(), *root, "S2DEnabled", REG_DWORD, model::number_bytes(*enabled)));
}

// ---- maintenance ----------------------------------------------------------------------------------------------------

// Windows has the mode for disks alone. Real applications, units and agents have it, too.
static Result<std::uint32_t> maintenance_mode_of(const Request& request) {
  const auto disk = disk_of(request);
  if (disk.error() == Error::InvalidFunction) {
    const auto is_on = model::read_real_maintenance(request.context(), request.cluster_id(), request.id());
    if (!is_on) return is_on.error();
    return *is_on ? std::uint32_t{MaintenanceModeTypeDisableIsAliveCheck} : std::uint32_t{0};
  }
  if (!disk) return disk.error();
  const Status possible = model::check_maintenance(request.context(), request.cluster_id(), request.id());
  if (!possible) return possible.error();
  return disk->maintenance;
}

Bytes query_maintenance(const Request& request) {
  const auto mode = maintenance_mode_of(request);
  if (!mode) return mode.error();
  const BOOL is_in = *mode != 0 ? TRUE : FALSE;
  if (request.output_cb < sizeof(CLUS_MAINTENANCE_MODE_INFOEX)) return bytes_of(CLUS_MAINTENANCE_MODE_INFO{is_in});
  // CLUS_MAINTENANCE_MODE_INFOEX, by its members: the stored mode need not be one of the enumeration.
  return bytes_of(is_in) + model::number_bytes(*mode) + model::number_bytes(ClusterResourceOnline) +
         model::number_bytes(MAINTENANCE_MODE_V2_SIG);
}

// What is longer than the plain structure and no extended one is data for the resource's own library.
Bytes set_maintenance(const Request& request) {
  const auto disk = disk_of(request);
  const bool is_no_disk = disk.error() == Error::InvalidFunction;
  if (const Error error = is_no_disk ? maintenance_mode_of(request).error() : disk.error(); error != Error::None)
    return error;
  const auto plain_info = request.as<CLUS_MAINTENANCE_MODE_INFO>();
  if (!plain_info) return plain_info.error();
  DWORD mode = plain_info->InMaintenance ? MaintenanceModeTypeDisableIsAliveCheck : 0;
  const auto extended_info = request.as<CLUS_MAINTENANCE_MODE_INFOEX>();
  if (mode != 0 && extended_info && extended_info->Signature == MAINTENANCE_MODE_V2_SIG) mode = static_cast<DWORD>(extended_info->MaintainenceModeType);
  if (mode > MaintenanceModeTypeUnclusterResource) return Error::InvalidParameter;
  if (is_no_disk && mode > MaintenanceModeTypeDisableIsAliveCheck) return Error::InvalidParameter;
  if (is_no_disk)
    return done(model::set_real_maintenance(request.context(), request.cluster_id(), request.id(), mode != 0));
  return done(model::set_maintenance(request.context(), request.cluster_id(), request.id(), mode));
}

}  // namespace clus::api

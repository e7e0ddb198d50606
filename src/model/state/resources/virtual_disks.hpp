#pragma once
// The simulated disks behind resources of type Physical Disk. A disk is identified by its signature or GUID, and has
// one partition and no content. Its settings are in the resource's registry key, and the modes of a shared volume in
// the resource's run-time row.
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/disk_space.hpp"
#include "model/catalog/standard_objects.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

inline constexpr char kDiskType[] = "Physical Disk", kMaintenanceMode[] = "MaintenanceMode",
                      kDriveLetter[] = "DriveLetter";

inline constexpr std::uint32_t kSectorSize = 512;  // bytes

struct DiskId {
  std::uint32_t signature = 0;  // identifies an MBR disk
  std::string guid{};           // identifies a GPT disk, in lower case without braces; empty for an MBR disk
  bool operator==(const DiskId&) const = default;
};

// Returns the disk id from the private properties DiskIdGuid and DiskSignature, or nothing if neither is set.
std::optional<DiskId> disk_id(const Record& parameters);

// Returns the GUID of a disk's volume, as in \\?\Volume{...}. It is derived from the disk id, so all programs get the
// same GUID.
std::string volume_guid(const DiskId& id);

// Validates changes to a disk's private properties SimulatedSize, SimulatedFreeSpace and SimulatedLabel, which exist
// only for tests and not on Windows. Returns InvalidParameter, with a message, for an invalid value.
Error objection_to_disk_space(const Record& resource, const Record& before, const Record& after);

struct VirtualDisk {
  std::string resource_id, name;
  std::optional<DiskId> id;
  std::uint32_t number = 0;  // disk number, counted from 1 in the order in which the disk resources were created
  bool online = false;
  DiskSpace space;                // size, free space and label, from the private properties
  char letter = 0;                // drive letter, A to Z, or 0 for none
  std::uint32_t maintenance = 0;  // the effective MaintenanceMode property
  std::string volume;             // folder name of the Cluster Shared Volume; empty if the disk is not a CSV
  bool redirected = false, backup = false, volume_maintenance = false;  // modes of the Cluster Shared Volume
};

// All disks of a cluster, ordered by disk number.
class Disks {
 public:
  explicit Disks(std::vector<VirtualDisk> disks);

  auto begin() const { return disks_.begin(); }
  auto end() const { return disks_.end(); }
  std::size_t size() const { return disks_.size(); }

  const VirtualDisk* of_resource(const std::string& resource_id) const;  // null if the resource is not a disk

  // Returns the disk that contains a path, or null. The path can begin with a drive letter, a volume GUID or the folder
  // of a Cluster Shared Volume. Forward slashes and the prefix \\?\ are accepted.
  const VirtualDisk* of_path(std::string_view any_path) const;

 private:
  std::vector<VirtualDisk> disks_;
  // Indexes into `disks_`, by resource id and by case-folded mount point or volume path.
  std::map<std::string, std::size_t, std::less<>> by_resource_, by_place_;
};

Disks read_disks(Transaction& tx, const std::string& cluster_id);
Result<std::shared_ptr<const Disks>> read_disks(Context context, const std::string& cluster_id);

// Returns where a disk's volume is mounted, with a trailing backslash: the folder of a Cluster Shared Volume, or a
// drive such as "E:\". Returns an empty string if there is neither.
std::string mount_point(const VirtualDisk& disk);
std::string volume_path(const DiskId& id);  // returns "\\?\Volume{GUID}\"

// Returns a disk's effective MaintenanceMode property, which is 0 if the disk's group has changed owner since the
// property was set.
std::uint32_t maintenance_mode(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);
// Records the disk's current group and owner, so that a later move ends maintenance mode. Called whenever
// MaintenanceMode is set.
void begin_maintenance(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

// Clears MaintenanceMode when a disk leaves its group, so that the mode does not resume if the disk returns. Does
// nothing for other resource types.
void end_maintenance(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

// Values in the registry key of a disk that is a Cluster Shared Volume (CSV): its folder name below C:\ClusterStorage,
// which marks the disk as a CSV, and its volume GUID. The modes of a CSV are in the resource's run-time row. Each CSV
// has its own group of type kGroupTypeSharedVolume, whose name is the group's id.
inline constexpr char kSharedVolume[] = "SharedVolume", kSharedVolumeGuid[] = "SharedVolumeGuid";
inline constexpr char kSharedVolumesRoot[] = "C:\\ClusterStorage";

bool is_shared_volume(const Record& resource);
bool is_shared_volume(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

std::string shared_volume_path(std::string_view volume);  // returns a path such as C:\ClusterStorage\Volume1

}  // namespace clus::model

#pragma once
// Virtual disks: what stands behind resources of type Physical Disk. A disk is known by its signature or its GUID, has one
// partition, and no content. What is set of one stands in the key of its resource, what a mode of it is in its run-time row.
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/disk_space.hpp"
#include "model/state/objects/standard_objects.hpp"
#include "model/transaction.hpp"

namespace clus::model {

inline constexpr char kDiskType[] = "Physical Disk", kMaintenanceMode[] = "MaintenanceMode",
                      kDriveLetter[] = "DriveLetter";

inline constexpr std::uint32_t kSectorSize = 512;  // bytes

struct DiskId {
  std::uint32_t signature = 0;  // MBR
  std::string guid{};           // GPT: lower case, no braces; empty: it is an MBR disk
  bool operator==(const DiskId&) const = default;
};

// As the private properties of its resource say. Nothing: they do not say which disk it is.
std::optional<DiskId> disk_id(const Record& parameters);

// Of its volume, as in \\?\Volume{...}\; made of the id of the disk, so that it is the same for everybody.
std::string volume_guid(const DiskId& id);

// A test describes a disk by the private properties SimulatedSize, SimulatedFreeSpace and SimulatedLabel, which Windows
// does not have. Returns why their new values are refused: InvalidParameter, with its cause.
Error objection_to_disk_space(const Record& resource, const Record& before, const Record& after);

struct VirtualDisk {
  std::string resource_id, name;  // of its resource
  std::optional<DiskId> id;
  std::uint32_t number = 0;  // from 1 on, in the order in which the resources of the disks were made
  bool online = false;
  DiskSpace space;                // as its private properties say
  char letter = 0;                // of its drive, A to Z; 0: it has none
  std::uint32_t maintenance = 0;  // maintenance_mode()
  std::string volume;             // name of the shared volume it is; empty: it is none
  bool redirected = false, backup = false, volume_maintenance = false;  // modes of that
};

// All disks of a cluster, by number.
class Disks {
 public:
  explicit Disks(std::vector<VirtualDisk> disks);

  auto begin() const { return disks_.begin(); }
  auto end() const { return disks_.end(); }
  std::size_t size() const { return disks_.size(); }

  const VirtualDisk* of_resource(const std::string& resource_id) const;  // null: it is no disk

  // The disk on which a path lies, by its drive letter, its volume or the folder of its shared volume; null: on none of
  // them. With slashes or behind \\?\ it is the same path.
  const VirtualDisk* of_path(std::string_view any_path) const;

 private:
  std::vector<VirtualDisk> disks_;
  std::map<std::string, std::size_t, std::less<>> by_resource_, by_place_;  // places are folded
};

Disks read_disks(Transaction& tx, const std::string& cluster_id);
Result<std::shared_ptr<const Disks>> read_disks(Context context, const std::string& cluster_id);

// Where its volume is to be found: "E:\", the folder of a shared volume, or nothing. Ends with a backslash.
std::string mount_point(const VirtualDisk& disk);
std::string volume_path(const DiskId& id);  // \\?\Volume{...}\ .

// The property MaintenanceMode, as long as the disk's group is where it was when that was set: a failover ends the mode.
// Effects (hosting/effects.hpp) calls begin_maintenance() whoever sets the property.
std::uint32_t maintenance_mode(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);
void begin_maintenance(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

// Clears the mode of a disk that leaves its group, to which the disk may return. Other resources stay as they are.
void end_maintenance(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

// ---- shared volumes -------------------------------------------------------------------------------------------------

// Cluster shared volumes are disks whose volume is on every node at once, as a folder below C:\ClusterStorage. The name of
// that folder stands in the key of the resource, as SharedVolume, beside the id of the volume, and makes it one; the modes of
// a volume stand in the row of the resource. Each has a group of its own, of type kGroupTypeSharedVolume, named by its id.
inline constexpr char kSharedVolume[] = "SharedVolume", kSharedVolumeGuid[] = "SharedVolumeGuid";
inline constexpr char kSharedVolumesRoot[] = "C:\\ClusterStorage";

bool is_shared_volume(const Record& resource);
bool is_shared_volume(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

std::string shared_volume_path(std::string_view volume);  // C:\ClusterStorage\Volume1

}  // namespace clus::model

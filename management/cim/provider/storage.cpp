#include "cim/provider/storage.hpp"

#include <cstdio>
#include <cstring>

#include "cim/provider/objects.hpp"
#include "cim/provider/properties.hpp"

namespace clus::cim {
namespace {

constexpr char kDiskClass[] = "MSCluster_Disk", kPartitionClass[] = "MSCluster_DiskPartition",
               kVolumeClass[] = "MSCluster_ClusterSharedVolume";

// Copies `data` into a Structure. If `data` is too short, the remaining fields are zero.
template <class Structure>
Structure structure_in(const std::string& data) {
  Structure structure{};
  std::memcpy(&structure, data.data(), std::min(data.size(), sizeof structure));
  return structure;
}

template <std::size_t kLength>
std::string field_text(const WCHAR (&field)[kLength]) {
  return decode_text({reinterpret_cast<const char*>(field), sizeof field});
}

std::string guid_text(const GUID& guid) {
  const auto* const last = guid.Data4;
  char text[37];
  std::snprintf(text, sizeof text, "%08x-%04x-%04x-%02x%02x-%02x%02x%02x%02x%02x%02x",
                static_cast<unsigned>(guid.Data1), guid.Data2, guid.Data3, last[0], last[1], last[2], last[3], last[4],
                last[5], last[6], last[7]);
  return text;
}

// Decodes the disks in a CLUSPROP value list. Each disk's values begin with its signature or GUID.
std::vector<NamedValues> disks_in(const std::string& list) {
  std::vector<NamedValues> disks;
  for (const auto& [syntax, data] : decode_values(list)) {
    const Value number = property_list::number_in(data);
    if (syntax == CLUSPROP_SYNTAX_DISK_SIGNATURE) disks.push_back({{"Id", number}, {"Signature", number}});
    if (syntax == CLUSPROP_SYNTAX_DISK_GUID)
      disks.push_back({{"Id", decode_text(data)}, {"GptGuid", decode_text(data)}});
    if (disks.empty()) continue;
    if (syntax == CLUSPROP_SYNTAX_DISK_NUMBER)
      disks.back().insert(disks.back().end(), {{"Name", number}, {"Number", number}});
    if (syntax == CLUSPROP_SYNTAX_DISK_SIZE) disks.back().emplace_back("Size", number);
  }
  return disks;
}

std::vector<NamedValues> partitions_in(const std::string& list, Subject& resource) {
  std::vector<NamedValues> partitions;
  for (const auto& [syntax, data] : decode_values(list)) {
    if (syntax != CLUSPROP_SYNTAX_PARTITION_INFO_EX) continue;
    const auto info = structure_in<CLUS_PARTITION_INFO_EX>(data);
    std::string path = field_text(info.szDeviceName);
    // Scripts compare a CSV partition's Path with the CSV's VolumeName, which ends with a backslash.
    if (path.ends_with('}') && is_shared_volume(resource)) path += '\\';
    Value mount_points;
    if (info.PartitionNumber != 0)  // only an online disk has partition numbers and mount points
      mount_points = try_ask_texts(resource.handle(), CLCTL_STORAGE_GET_MOUNTPOINTS,
                                   property_list::number_bytes(info.PartitionNumber));
    partitions.push_back({{"Path", path},
                          {"VolumeLabel", field_text(info.szVolumeLabel)},
                          {"FileSystem", field_text(info.szFileSystem)},
                          {"FileSystemFlags", unsigned_value(info.dwFileSystemFlags)},
                          {"MaximumComponentLength", unsigned_value(info.rgdwMaximumComponentLength)},
                          {"SerialNumber", unsigned_value(info.dwSerialNumber)},
                          {"PartitionNumber", unsigned_value(info.PartitionNumber)},
                          {"TotalSize", unsigned_value(info.TotalSizeInBytes.QuadPart >> 20)},
                          {"FreeSpace", unsigned_value(info.FreeSizeInBytes.QuadPart >> 20)},
                          {"VolumeGuid", guid_text(info.VolumeGuid)},
                          {"MountPoints", mount_points}});
  }
  return partitions;
}

// Returns the WMI properties of a CSV resource's volumes. Unless the CSV is online, only names and offsets are
// available.
std::vector<NamedValues> volumes_of(const Handle& resource) {
  std::vector<NamedValues> volumes;
  const auto online = resource.try_ask(CLCTL_STORAGE_GET_SHARED_VOLUME_INFO);
  for (const auto& each :
       decode_values(online ? *online : resource.ask(CLCTL_STORAGE_GET_SHARED_VOLUME_PARTITION_NAMES))) {
    const auto info = structure_in<CLUS_CSV_VOLUME_INFO>(online ? each.data : "");
    // Both possible structures begin with VolumeOffset, so `names.VolumeOffset` is valid even if the CSV is online.
    const auto names = structure_in<CLUS_CSV_VOLUME_NAME>(each.data);
    volumes.push_back({{"Name", online ? field_text(info.szVolumeFriendlyName) : field_text(names.szRootPath)},
                       {"VolumeName", online ? field_text(info.szVolumeName) : field_text(names.szVolumeName)},
                       {"VolumeOffset", std::int64_t{names.VolumeOffset.QuadPart}},
                       {"PartitionNumber", unsigned_value(info.PartitionNumber)},
                       {"FaultState", unsigned_value(online ? info.FaultState : VolumeStateNoAccess)},
                       {"BackupState", unsigned_value(info.BackupState)}});
  }
  return volumes;
}

}  // namespace

bool is_shared_volume(Subject& resource) {
  return same_name(resource.text("Type"), kDiskType) &&
         property_list::number_in(resource.handle().try_ask(CLCTL_STORAGE_IS_SHARED_VOLUME).value_or("")) != 0;
}

bool lies_on_resource(const Class& type) {
  return type.name == kDiskClass || type.name == kPartitionClass || type.name == kVolumeClass;
}

Subjects storage_of(Subject& resource, const ClassPtr& type) {
  std::vector<NamedValues> found;
  if (type->name == kVolumeClass) {
    if (is_shared_volume(resource)) found = volumes_of(resource.handle());
  } else if (same_name(resource.text("Type"), kDiskType)) {
    const std::string list = resource.handle().try_ask(CLCTL_STORAGE_GET_DISK_INFO_EX).value_or("");
    found = type->name == kDiskClass ? disks_in(list) : partitions_in(list, resource);
  }
  Subjects subjects;
  for (NamedValues& each : found)
    subjects.push_back(known_subject(resource.connection, type, resource.name, std::move(each)));
  return subjects;
}

Subjects all_storage(Connection& connection, const ClassPtr& type) {
  const Texts names = connection.open(CLUS_OBJECT_RESOURCE_TYPE, kDiskType).list(CLUSTER_RESOURCE_TYPE_ENUM_RESOURCES);
  return gather(by_name(objects_named(connection, CLUS_OBJECT_RESOURCE, names)),
                [&](Subject& each) { return storage_of(each, type); });
}

Subjects available_disks(Connection& connection, const ClassPtr& type) {
  Texts nodes;
  for (const SubjectPtr& each : all_objects(connection, CLUS_OBJECT_NODE)) nodes.push_back(each->name);
  Subjects disks;
  auto found =
      disks_in(connection.open(CLUS_OBJECT_RESOURCE_TYPE, kDiskType).ask(CLCTL_STORAGE_GET_AVAILABLE_DISKS_EX));
  const Texts names = tasks::free_disk_names(connection.cluster(), found.size());
  for (NamedValues& disk : found) {
    const std::string& name = names[disks.size()];
    disk.insert(disk.end(), {{"ResourceName", name}, {"Node", connection.server()}, {"ConnectedNodes", nodes}});
    disks.push_back(known_subject(connection, type, name, std::move(disk)));
  }
  return disks;
}

}  // namespace clus::cim

#include "model/state/resources/virtual_disks.hpp"

#include <algorithm>
#include <utility>

#include "base/cause.hpp"
#include "base/format.hpp"
#include "base/numbers.hpp"
#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/ground/look.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model {
namespace {

// Returns a token for a disk's current location. The token changes when the disk changes group, and each time its group
// changes owner.
std::string place_of(Transaction& tx, const std::string& cluster_id, const Record& row) {
  const std::string group = row.text(value::kGroup);
  const Record of_group = tx.read(keys::run_group(cluster_id, group)).value_or(Record{});
  return group + '/' + std::to_string(of_group.number(value::kOwner)) + '/' +
         std::to_string(of_group.big(value::kOwnerSince));
}

constexpr char kSimulatedSize[] = "SimulatedSize", kSimulatedFree[] = "SimulatedFreeSpace",
               kSimulatedLabel[] = "SimulatedLabel";

// Reads a byte count from a private property, stored as a 32-bit number, a 64-bit number or a decimal string. The type
// depends on the program that set the property, and clusctl stores large numbers as strings.
std::optional<std::uint64_t> byte_count_in(const Record& parameters, const char* name) {
  const Value* const value = parameters.find(name);
  if (!value) return std::nullopt;
  if (value->type == ValueType::Number) return parameters.number(name);
  if (value->type == ValueType::BigNumber) return parameters.big(name);
  return read_number<std::uint64_t>(parameters.text(name));
}

// Reads a disk's simulated size, free space and label. Ignores invalid values, because direct registry writes are not
// validated.
DiskSpace disk_space_in(const Record& parameters) {
  DiskSpace space{byte_count_in(parameters, kSimulatedSize), byte_count_in(parameters, kSimulatedFree)};
  if (space.size < DiskSpace::kSmallestSize || space.size > DiskSpace::kLargestSize) space.size.reset();
  if (space.free > DiskSpace::kLargestSize) space.free.reset();
  const Value* const label = parameters.find(kSimulatedLabel);
  if (label && label->type == ValueType::Text &&
      to_utf16(parameters.text(kSimulatedLabel)).size() <= DiskSpace::kLongestLabel)
    space.label = parameters.text(kSimulatedLabel);
  return space;
}

VirtualDisk read_disk(Transaction& tx, const std::string& cluster_id, const Record& resource) {
  VirtualDisk disk;
  disk.resource_id = resource.name;
  disk.name = resource.text("Name");
  const Record parameters = tx.read(keys::reg_parameters(cluster_id, resource.name)).value_or(Record{});
  disk.id = disk_id(parameters);
  disk.space = disk_space_in(parameters);
  disk.maintenance = maintenance_mode(tx, cluster_id, resource.name);
  const std::string letter = resource.text(kDriveLetter);
  if (letter.size() == 1) disk.letter = letter.front();
  disk.volume = resource.text(kSharedVolume);
  const Record row = tx.read(keys::run_resource(cluster_id, resource.name)).value_or(Record{});
  disk.online = row.number(value::kState) == static_cast<std::uint32_t>(ResourceState::Online);
  disk.redirected = row.number(value::kRedirected) != 0;
  disk.backup = row.number(value::kBackup) != 0;
  disk.volume_maintenance = row.number(value::kVolumeMaintenance) != 0;
  return disk;
}

// Normalizes a path for comparison with mount points: converts slashes to backslashes, and removes \\?\ before a drive
// letter. After \\?\, Windows treats a slash as part of a name, so slashes are kept there.
std::string plain_path(std::string_view path) {
  constexpr std::string_view kVerbatim = "\\\\?\\";
  const bool is_verbatim = path.substr(0, kVerbatim.size()) == kVerbatim;
  const bool has_drive = is_verbatim && path.size() > kVerbatim.size() + 1 && path[kVerbatim.size() + 1] == ':';
  std::string plain(has_drive ? path.substr(kVerbatim.size()) : path);
  if (!is_verbatim) std::replace(plain.begin(), plain.end(), '/', '\\');
  return plain;
}

}  // namespace

std::optional<DiskId> disk_id(const Record& parameters) {
  std::string guid = parameters.text("DiskIdGuid");
  if (guid.size() > 2 && guid.front() == '{') guid = guid.substr(1, guid.size() - 2);
  if (!guid.empty()) return DiskId{0, lower_ascii(guid)};
  const std::uint32_t signature = parameters.number("DiskSignature");
  return signature != 0 ? std::optional(DiskId{signature, {}}) : std::nullopt;
}

Error objection_to_disk_space(const Record& resource, const Record& before, const Record& after) {
  if (!same_name(resource.text("Type"), kDiskType)) return Error::None;
  const auto is_new = [&](const char* name) {
    return after.find(name) && (!before.find(name) || *before.find(name) != *after.find(name));
  };
  const DiskSpace space = disk_space_in(after);
  if (is_new(kSimulatedSize) && !space.size)
    return cause::keep(Error::InvalidParameter, "SimulatedSize must be a number of bytes, from 2 MiB to 1 EiB.");
  if (is_new(kSimulatedFree) && !space.free)
    return cause::keep(Error::InvalidParameter, "SimulatedFreeSpace must be a number of bytes, up to 1 EiB.");
  if (is_new(kSimulatedLabel) && !space.label)
    return cause::keep(Error::InvalidParameter, "SimulatedLabel must be a string of at most 32 characters.");
  return Error::None;
}

std::string volume_guid(const DiskId& id) {
  if (!id.guid.empty()) return id.guid;
  return hex_digits(id.signature, 8) + "-0000-0000-0000-" + hex_digits(kPartitionOffset, 12);
}

Disks read_disks(Transaction& tx, const std::string& cluster_id) {
  std::vector<VirtualDisk> disks;
  for (const auto& [key, record] : resources_of_types(tx, cluster_id, {kDiskType}))
    disks.push_back(read_disk(tx, cluster_id, record));
  for (std::size_t i = 0; i < disks.size(); ++i) disks[i].number = static_cast<std::uint32_t>(i + 1);
  return Disks(std::move(disks));
}

Result<std::shared_ptr<const Disks>> read_disks(Context context, const std::string& cluster_id) {
  using Shared = std::shared_ptr<const Disks>;
  return look<Shared>(context, cluster_id, [&](Transaction& tx) -> Result<Shared> {
    return std::make_shared<const Disks>(read_disks(tx, cluster_id));
  });
}

Disks::Disks(std::vector<VirtualDisk> disks) : disks_(std::move(disks)) {
  for (std::size_t i = 0; i < disks_.size(); ++i) {
    const VirtualDisk& disk = disks_[i];
    by_resource_.emplace(disk.resource_id, i);
    if (disk.id) by_place_.emplace(fold_case(volume_path(*disk.id)), i);
    if (const std::string place = mount_point(disk); !place.empty()) by_place_.emplace(fold_case(place), i);
  }
}

const VirtualDisk* Disks::of_resource(const std::string& resource_id) const {
  const auto found = by_resource_.find(resource_id);
  return found == by_resource_.end() ? nullptr : &disks_[found->second];
}

const VirtualDisk* Disks::of_path(std::string_view any_path) const {
  const std::string path = fold_case(plain_path(any_path)) + '\\';
  // Look up each prefix of the path that ends with a backslash. If several disks match, the lowest disk number wins.
  std::size_t first = disks_.size();
  for (auto cut = path.find('\\'); cut != std::string::npos; cut = path.find('\\', cut + 1))
    if (const auto found = by_place_.find(std::string_view(path).substr(0, cut + 1)); found != by_place_.end())
      first = std::min(first, found->second);
  return first == disks_.size() ? nullptr : &disks_[first];
}

std::string mount_point(const VirtualDisk& disk) {
  if (!disk.volume.empty()) return shared_volume_path(disk.volume) + '\\';
  return disk.letter != 0 ? std::string(1, disk.letter) + ":\\" : std::string();
}

std::string volume_path(const DiskId& id) { return "\\\\?\\Volume{" + volume_guid(id) + "}\\"; }

std::uint32_t maintenance_mode(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  const Record row = tx.read(keys::run_resource(cluster_id, resource_id)).value_or(Record{});
  const std::string began = row.text(value::kMaintained);
  if (!began.empty() && began != place_of(tx, cluster_id, row)) return 0;
  return tx.read(keys::reg_parameters(cluster_id, resource_id)).value_or(Record{}).number(kMaintenanceMode);
}

void begin_maintenance(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  const std::string key = keys::run_resource(cluster_id, resource_id);
  auto row = tx.read(key);
  if (!row) return;
  row->set_text(value::kMaintained, place_of(tx, cluster_id, *row));
  tx.write(key, *row);
}

void end_maintenance(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  const std::string key = keys::reg_parameters(cluster_id, resource_id);
  auto parameters = tx.read(key);
  if (!parameters || parameters->number(kMaintenanceMode) == 0) return;
  if (!same_name(tx.read(keys::reg_resource(cluster_id, resource_id)).value_or(Record{}).text("Type"), kDiskType))
    return;
  parameters->set_number(kMaintenanceMode, 0);
  tx.write(key, *parameters);
}

bool is_shared_volume(const Record& resource) { return !resource.text(kSharedVolume).empty(); }

bool is_shared_volume(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  const auto resource = tx.read(keys::reg_resource(cluster_id, resource_id));
  return resource && is_shared_volume(*resource);
}

std::string shared_volume_path(std::string_view volume) {
  return std::string(kSharedVolumesRoot) + '\\' + std::string(volume);
}

}  // namespace clus::model

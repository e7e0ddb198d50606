#include "model/cluster/witness.hpp"

#include <algorithm>

#include "failover/candidates.hpp"
#include "failover/needs.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/obstacles.hpp"
#include "model/hosting/reconcile.hpp"
#include "model/hosting/settle.hpp"
#include "model/ground/keys.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/site_voters.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/catalog/standard_types.hpp"
#include "model/state/standing.hpp"
#include "model/state/resources/virtual_disks.hpp"
#include "model/state/nodes/witness.hpp"

namespace clus::model {
namespace {

using quorum_key::kDevicePath;
using quorum_key::kResource;
using quorum_key::kType;

constexpr char kDefaultFolder[] = "\\MSCS\\";

bool is_disk(std::string_view type_name) {
  const StandardType* type = find_standard_type(type_name);
  return type && type->resource_class == ResourceClass::Storage;
}

// Sources: MS-CMRP 3.1.4.2.7, and for a resource with providers 3.1.4.2.20.
Error objection(const HostedResource& chosen) {
  if (!can_be_witness(chosen.resource().type)) return Error::NotQuorumCapable;
  if (chosen.resource().state != ResourceState::Online) return Error::ResourceNotOnline;
  for (std::size_t i = 0; i < chosen.group.resources.size(); ++i)
    if (i != chosen.at && failover::with_needs(chosen.group, i).contains(chosen.at)) return Error::DependencyNotAllowed;
  return chosen.resource().needs.empty() ? Error::None : Error::DependencyNotAllowed;
}

// It goes on where the core group is.
Status move_to_core_group(Transaction& tx, Hosting& hosting, const std::string& cluster_id, const HostedResource& chosen) {
  const auto core = hosting.load(group_of_type(tx, cluster_id, kGroupTypeCore));
  if (!core || core->id == chosen.group.id) return {};
  if (const Error error = objection_to_transfer(chosen.group, *core, hosting.world()); error != Error::None) return error;
  if (core->place.owner() != chosen.group.place.owner()) {
    if (const Status ended = hosting.withdraw(chosen, core->place.owner()); !ended) return ended;
  }
  move_to_group(tx, cluster_id, {chosen.resource().id}, chosen.group.id, core->id);
  hosting.put_on_agenda(chosen.group.id);
  hosting.put_on_agenda(core->id);
  return {};
}

// A path on a disk. Either part may be empty.
struct DiskPath {
  std::string device;  // a drive letter with its colon, or the name of a volume
  std::string folder;
};

DiskPath split_disk_path(std::string path) {
  constexpr std::string_view kVerbatim = "\\\\?\\";
  if (!path.starts_with(kVerbatim)) std::replace(path.begin(), path.end(), '/', '\\');
  if (path.starts_with(kVerbatim) && has_drive(path.substr(kVerbatim.size()))) path.erase(0, kVerbatim.size());
  std::size_t cut = has_drive(path) ? 2 : 0;
  if (path.starts_with("\\\\")) cut = std::min(path.find('\\', kVerbatim.size()), path.size());
  return {path.substr(0, cut), path.substr(cut)};
}

// Returns the folder of the disk that is the witness so far, or else the default.
std::string former_folder(Transaction& tx, const std::string& cluster_id, const Record& choice) {
  const std::string id = witness_of(tx, cluster_id);
  const auto witness = id.empty() ? std::nullopt : tx.read(keys::reg_resource(cluster_id, id));
  const std::string folder = split_disk_path(choice.text(kDevicePath)).folder;
  return witness && is_disk(witness->text("Type")) && folder.starts_with('\\') ? folder : kDefaultFolder;
}

// Returns what is stored for the path that a caller asks for. PathNotFound: it is not on the disk.
Result<std::string> device_path(Transaction& tx, const std::string& cluster_id, const Record& choice, const failover::Resource& resource,
                                const std::optional<std::string>& asked) {
  if (!is_disk(resource.type)) return std::string();
  DiskPath path = split_disk_path(asked.value_or(""));
  if (path.folder.empty()) path.folder = former_folder(tx, cluster_id, choice);
  if (path.device.empty()) return path.folder.starts_with('\\') ? path.folder : '\\' + path.folder;
  const auto disks = read_disks(tx, cluster_id);
  const VirtualDisk* const found = disks.of_path(path.device + path.folder);
  if (!found || found->resource_id != resource.id) return Error::PathNotFound;
  return path.device + path.folder;
}

// Returns the stored path with the drive or volume that the disk has now. An unknown disk has neither.
std::string full_path(Transaction& tx, const std::string& cluster_id, const Record& disk, const std::string& stored) {
  const auto [device, folder] = split_disk_path(stored);
  if (!device.empty()) return stored;
  const std::string below = folder.empty() ? kDefaultFolder : folder;
  const std::string inside = below.substr(below.starts_with('\\') ? 1 : 0);
  if (const std::string letter = disk.text(kDriveLetter); !letter.empty()) return letter + ":\\" + inside;
  const auto id = disk_id(tx.read(keys::reg_parameters(cluster_id, disk.name)).value_or(Record{}));
  return id ? volume_path(*id) + inside : below;
}

// Every number but those of the other kinds makes a disk decide alone (MS-CMRP 3.1.4.2.7).
std::uint32_t kind_of_quorum(std::uint32_t asked, std::string_view witness_type) {
  if (asked == quorum_type::kHybrid || asked == quorum_type::kLegacy) return asked;
  return is_disk(witness_type) ? quorum_type::kLegacy : quorum_type::kHybrid;
}

void log_choice(Transaction& tx, const std::string& cluster_id, const failover::Resource* witness, std::uint32_t type) {
  std::string text = type == quorum_type::kLegacy ? "only" : "node majority";
  if (witness) {
    const std::string name = tx.read(keys::reg_resource(cluster_id, witness->id)).value_or(Record{}).text("Name");
    text += (type == quorum_type::kLegacy ? " the witness \"" : " and the witness \"") + name + '"';
  }
  const std::string cluster = tx.read(keys::cluster(cluster_id)).value_or(Record{}).text(value::kName);
  tx.log_when_done(cluster + ": Quorum now uses " + text + ".");
}

// Null: no resource.
Status write_choice(Transaction& tx, const std::string& cluster_id, const failover::Resource* resource,
                    const std::optional<std::string>& path, std::uint32_t type) {
  const std::string key = keys::reg(cluster_id, quorum_key::kPath);
  Record choice = tx.read(key).value_or(Record{quorum_key::kPath, {}});
  const Record before = choice;
  if (resource) {
    const auto device = device_path(tx, cluster_id, choice, *resource, path);
    if (!device) return device.error();
    choice.set_text(kDevicePath, *device);
    choice.set_text(kResource, resource->id);
  } else {
    choice.remove(kResource);
    choice.remove(kDevicePath);
  }
  choice.set_number(kType, type);
  if (!(choice == before)) log_choice(tx, cluster_id, resource, type);
  tx.write(key, choice);
  return {};
}

}  // namespace

Result<QuorumChoice> quorum_choice(Context context, const std::string& cluster_id) {
  QuorumChoice found;
  const Status read = inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    found = QuorumChoice();
    const std::string id = witness_of(tx, cluster_id);
    const auto resource = id.empty() ? std::nullopt : tx.read(keys::reg_resource(cluster_id, id));
    if (!resource) return {};
    const Record choice = tx.read(keys::reg(cluster_id, quorum_key::kPath)).value_or(Record{});
    found.resource = resource->text("Name");
    if (is_disk(resource->text("Type"))) found.path = full_path(tx, cluster_id, *resource, choice.text(kDevicePath));
    found.type = choice.number(kType, quorum_type::kHybrid);
    return {};
  });
  if (!read) return read.error();
  return found;
}

// Source of the refusals: MS-CMRP 3.1.4.2.7. A shared volume cannot leave its group for the core group (3.1.4.2.26).
Status choose_quorum(Context context, const std::string& cluster_id, const std::string& resource_id,
                     const std::optional<std::string>& path, std::uint32_t type) {
  const Status chosen = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    Hosting hosting(tx, context, cluster_id);
    const auto found = hosting.load_resource_with_group(resource_id);
    if (!found) return found.error();
    if (type == quorum_type::kNodeMajority) {
      if (!is_witness(tx, cluster_id, resource_id)) return Error::InvalidParameter;
      (void)write_choice(tx, cluster_id, nullptr, std::nullopt, type);
      votes_are_changed(tx, context, cluster_id);
      return {};
    }
    if (is_shared_volume(tx, cluster_id, resource_id)) return Error::NotQuorumCapable;
    if (const Error error = objection(*found); error != Error::None) return error;
    if (maintenance_mode(tx, cluster_id, resource_id) != 0) return Error::InvalidState;
    if (const Status moved = move_to_core_group(tx, hosting, cluster_id, *found); !moved) return moved;
    const std::uint32_t kind = kind_of_quorum(type, found->resource().type);
    if (const Status written = write_choice(tx, cluster_id, &found->resource(), path, kind); !written) return written;
    if (const Status is_true = check_quorum_choice(tx, cluster_id); !is_true) return is_true;
    votes_are_changed(tx, context, cluster_id);
    return {};
  });
  return and_settle(chosen, context, cluster_id);
}

}  // namespace clus::model

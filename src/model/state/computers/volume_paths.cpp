#include "model/state/computers/volume_paths.hpp"

#include "base/contains.hpp"
#include "model/ground/keys.hpp"
#include "model/state/computers/computer.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model {
namespace {

std::vector<std::string> running_nodes(Transaction& tx, const std::string& cluster_id) {
  std::vector<std::string> names;
  for (const auto& [key, row] : tx.list(keys::run_nodes(cluster_id)))
    if (state_of(row) == NodeState::Up)
      names.push_back(tx.read(keys::reg(cluster_id, node_path(number_at(key)))).value_or(Record{}).text("NodeName"));
  return names;
}

}  // namespace

std::vector<VolumePaths> read_volume_paths(Transaction& tx, const std::string& cluster_id, bool of_all_disks,
                                           std::vector<std::string> nodes) {
  std::vector<VolumePaths> volumes;
  for (const VirtualDisk& disk : read_disks(tx, cluster_id))
    if (of_all_disks || !disk.volume.empty()) volumes.push_back({disk.resource_id, disk.name});
  StoredFaults stored(tx, cluster_id);
  if (nodes.empty()) nodes = running_nodes(tx, cluster_id);
  for (const std::string& node : nodes) {
    for (VolumePaths& each : volumes)
      if (faults::fault_of_path(stored.all(), each.id, node) != nullptr ||
          !why_disk_is_missing(tx, cluster_id, each.id, node).empty())
        each.lost_on.push_back(node);
  }
  return volumes;
}

bool is_disk_of_pool(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  if (resources_of_types(tx, cluster_id, {"Storage Pool"}).empty()) return false;
  const auto id = disk_id(tx.read(keys::reg_parameters(cluster_id, resource_id)).value_or(Record{}));
  for (const auto& [key, row] : tx.list(std::string(kComputerRows)))
    if (const auto listed = read_computer(tx, row.name).disks; id && listed && contains(*listed, *id)) return false;
  return true;
}

}  // namespace clus::model

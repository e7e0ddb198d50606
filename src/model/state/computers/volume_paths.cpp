#include "model/state/computers/volume_paths.hpp"

#include "model/keys.hpp"
#include "model/state/computers/computer.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/nodes/node_rows.hpp"

namespace clus::model {

std::vector<VolumePaths> read_volume_paths(Transaction& tx, const std::string& cluster_id, bool of_all_disks) {
  std::vector<VolumePaths> volumes;
  for (const VirtualDisk& disk : read_disks(tx, cluster_id))
    if (of_all_disks || !disk.volume.empty()) volumes.push_back({disk.resource_id, disk.name});
  StoredFaults stored(tx, cluster_id);
  for (const auto& [key, row] : tx.list(keys::run_nodes(cluster_id))) {
    if (state_of(row) != NodeState::Up) continue;
    const std::string node =
        tx.read(keys::reg(cluster_id, node_path(number_at(key)))).value_or(Record{}).text("NodeName");
    for (VolumePaths& each : volumes)
      if (faults::fault_of_path(stored.all(), each.id, node) != nullptr ||
          !why_disk_is_missing(tx, cluster_id, each.id, node).empty())
        each.lost_on.push_back(node);
  }
  return volumes;
}

}  // namespace clus::model

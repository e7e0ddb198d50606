#include "model/state/resources/storage_spaces.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/state/computers/volume_paths.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/refusals.hpp"

namespace clus::model {

bool is_storage_space(Transaction& tx, const std::string& cluster_id, const VirtualDisk& disk) {
  const bool is_named_as_space = fold_case(disk.name).starts_with(fold_case("Cluster Virtual Disk"));
  return (!disk.volume.empty() || is_named_as_space) && is_disk_of_pool(tx, cluster_id, disk.resource_id);
}

Status require_healthy_spaces(Transaction& tx, const std::string& cluster_id) {
  if (tx.read(keys::reg(cluster_id, "")).value_or(Record{}).number("S2DEnabled") == 0) return {};
  const auto nodes = tx.list(keys::run_nodes(cluster_id));
  const auto absent =
      std::find_if(nodes.begin(), nodes.end(), [](const auto& node) { return state_of(node.second) != NodeState::Up; });
  if (absent == nodes.end()) return {};
  for (const VirtualDisk& disk : read_disks(tx, cluster_id)) {
    if (!disk.online || !is_storage_space(tx, cluster_id, disk)) continue;
    const Record node = tx.read(keys::reg(cluster_id, node_path(number_at(absent->first)))).value_or(Record{});
    return cause::keep(refusal::kSpaceDegraded, "The virtual disk '" + disk.name + "' is degraded, because the node " +
                                                    node.text("NodeName") + " is not up. Start that node first.");
  }
  return {};
}

}  // namespace clus::model

#pragma once
// Reports the current state of simulated computers, by combining each stored description with the state of its cluster
// node. An Inventory borrows a transaction, and must not be reused when that transaction is retried.
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "model/state/computers/computer.hpp"

namespace clus::model {

// State of a computer's cluster service. It is Missing without the clustering feature, and Disabled outside a cluster.
enum class ClusterService { Missing, Disabled, Stopped, Running };

enum class ShutdownKind { None, Graceful, PowerLoss };

struct ComputerStatus {
  Computer computer;
  // ID and name of the cluster that the computer is configured for. The name is empty if that cluster was destroyed.
  std::string cluster_id{}, cluster_name{};
  std::uint32_t node = 0;   // the computer's node number in its cluster; 0 if it is not a node
  bool is_evicted = false;  // the computer has left its cluster, but still has its configuration
  ClusterService service = ClusterService::Disabled;
  bool is_starting = false;       // the cluster service counts as Running, but is still starting
  bool is_shutting_down = false;  // the node is draining its roles before a shutdown
  Shutdowns shutdowns{};          // shutdown counters; set by Inventory::status(), but not by full_status()

  // Returns whether and how the computer has gone down since its shutdown counters had the values `before`.
  ShutdownKind shutdown_since(const Shutdowns& before) const;
};

// Looks up the status of simulated computers. Caches each cluster's nodes and network interfaces on first use, and so
// misses later changes to them.
class Inventory {
 public:
  explicit Inventory(Transaction& tx) : tx_(tx) {}

  // Returns a computer's status. Its domain, release and adapters stay unset unless a test has specified them.
  ComputerStatus status(const std::string& name);

  // Returns a computer's status, including the domain, release, adapters and addresses that it has as a cluster node.
  ComputerStatus full_status(const std::string& name);

  // Returns the sorted names of the computers that tests have defined and, unless `only_described`, of all nodes of
  // simulated clusters.
  std::vector<std::string> names(bool only_described);

  // Returns the number of the cluster's node with this name, or 0. Finds a node even if its computer has been wiped.
  std::uint32_t node_named(const std::string& cluster_id, const std::string& name);

 private:
  ComputerStatus read(const std::string& name, bool is_full);
  std::vector<Adapter> adapters_of(const ComputerStatus& status, bool is_full);

  Transaction& tx_;
  // Cached node numbers, by cluster ID and case-folded node name.
  std::map<std::string, std::map<std::string, std::uint32_t>> numbers_;
  // Cached records of the cluster's network interfaces, by cluster ID and node ID.
  std::map<std::string, std::map<std::string, std::vector<Record>>> interfaces_;
};

struct SeenDisks {
  std::vector<DiskId> known;      // all disks: the configured ones first, then any others that a computer sees
  std::vector<DiskId> shared;     // disks that at least two computers see, or the sole computer if there is only one
  std::vector<DiskId> visible{};  // disks that at least one computer sees
};
SeenDisks disks_seen_by(const std::vector<Computer>& computers, const std::vector<DiskId>& configured);

// Returns which disks the cluster's running nodes see. The list `known` also covers the nodes that are down.
Result<SeenDisks> disks_of_nodes(Context context, const std::string& cluster_id, const std::vector<DiskId>& configured);

}  // namespace clus::model

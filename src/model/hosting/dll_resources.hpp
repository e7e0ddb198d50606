#pragma once
// Reads the state of the resources that resource DLLs implement, for the supervisor: the process that manages the
// resource hosts.
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "failover/order.hpp"
#include "model/ground/transaction.hpp"
#include "model/state/resources/poll_intervals.hpp"

namespace clus::model {

struct DllResource {
  std::string name{}, type{};
  std::string group_id{}, group_name{};
  std::map<std::string, std::string> providers{};  // the names of the resource's direct providers, by ID
  std::vector<failover::NodeNumber> possible{};    // the possible owners; empty: every node
  bool is_separate = false;                        // the SeparateMonitor property
  bool is_initialized = false;
  PollIntervals intervals{};
  Millis pending_ms = 0, deadlock_ms = 0;

  failover::NodeNumber node = 0;         // the owner; 0 if the group has lost its node
  failover::NodeNumber destination = 0;  // the target of the group's current move, or 0
  failover::MoveReason leaves_for = failover::MoveReason::Unknown;
  failover::Order order{};
  bool is_held_back = false;  // an injected fault delays or replaces the operation, so the DLL must not get it now
  bool is_online = false;
  bool may_run = false;  // the resource is online or pending, or its termination is unconfirmed
};

// The cluster-wide state that all DLL resources share.
struct Setting {
  struct Node {
    std::string name;
    bool is_up = false;  // the node is up, and the cluster has quorum
  };
  std::string cluster_name{};
  std::vector<std::string> types{};  // the resource types that DLLs run; empty also if the cluster is gone
  std::map<failover::NodeNumber, Node> nodes{};
};

struct DllResources {
  std::optional<Setting> setting{};  // cluster-wide state; set only when all resources were read

  // The DLL resources by ID. nullopt marks a resource that is deleted, or not run by a DLL.
  std::map<std::string, std::optional<DllResource>> dll_resources{};
};

// Which clusters the supervisor of resource DLLs serves. A real machine's supervisor runs as root, and so serves only
// RealClusters: any local user can write to simulated ones.
enum class Reach { AllClusters, RealClusters };

Result<DllResources> read_dll_resources(Context context, const std::string& cluster_id, Reach reach);

// Reads only the DLL resources that `changes` may have affected.
Result<DllResources> read_dll_resources(Context context, const std::string& cluster_id, Reach reach,
                                        const std::vector<store::Event>& changes);

// Extends the deadline of an operation that a resource host is still executing. Does nothing if the operation has
// ended.
Status prolong_order(Context context, const std::string& cluster_id, const std::string& resource_id,
                     std::uint32_t order);

// Records that the DLL has received CLUSCTL_RESOURCE_INITIALIZE for the resource.
Status note_initialized(Context context, const std::string& cluster_id, const std::string& resource_id);

}  // namespace clus::model

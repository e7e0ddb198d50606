#pragma once
// The resources of a cluster that DLLs run, as the supervisor reads them.
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "failover/order.hpp"
#include "model/state/resources/poll_intervals.hpp"
#include "model/transaction.hpp"

namespace clus::model {

struct DllResource {
  std::string name{}, type{};
  std::string group_id{}, group_name{};
  std::map<std::string, std::string> providers{};  // names of the dependencies, by id
  std::vector<failover::NodeNumber> possible{};    // empty: every node
  bool is_separate = false;                        // SeparateMonitor
  bool is_initialized = false;
  PollIntervals intervals{};
  Millis pending_ms = 0, deadlock_ms = 0;

  failover::NodeNumber node = 0;         // the owner; 0: the group is lost
  failover::NodeNumber destination = 0;  // of a move
  failover::MoveReason leaves_for = failover::MoveReason::Unknown;
  failover::Order order{};
  bool is_held_back = false;  // by a fault: the order is not for the DLL, or not yet
  bool is_online = false;
  bool may_run = false;  // the resource is online, pending or stuck
};

// What all DLL resources of a cluster share.
struct Setting {
  struct Node {
    std::string name;
    bool is_up = false;  // and the cluster has quorum
  };
  std::string cluster_name{};
  std::vector<std::string> types{};  // empty: no DLL runs anything, or the cluster is gone
  std::map<failover::NodeNumber, Node> nodes{};
};

struct DllResources {
  std::optional<Setting> setting{};                                   // if set, `dll_resources` is complete
  std::map<std::string, std::optional<DllResource>> dll_resources{};  // by id; nothing: deleted, or run by no DLL
};

// Every user of a machine may write anything into the simulated clusters of its site. So root's supervisor takes them
// for clusters without DLLs.
enum class Reach { AllClusters, RealClusters };

Result<DllResources> read_dll_resources(Context context, const std::string& cluster_id, Reach reach);

// Reads only what these changes may have changed.
Result<DllResources> read_dll_resources(Context context, const std::string& cluster_id, Reach reach,
                                        const std::vector<store::Event>& changes);

// Moves the deadline of an order on which a host still works. Nothing changes if the order has ended.
Status prolong_order(Context context, const std::string& cluster_id, const std::string& resource_id,
                     std::uint32_t order);

// Notes that the DLL has got CLUSCTL_RESOURCE_INITIALIZE for the resource.
Status note_initialized(Context context, const std::string& cluster_id, const std::string& resource_id);

}  // namespace clus::model

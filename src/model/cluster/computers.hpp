#pragma once
// What a test does to simulated computers, and what becomes of one that leaves its cluster.
//
//            create, add                    evicted or destroyed while out of reach
//   free  ----------------->  a node  ------------------------------------------------>  stale
//    ^ ^   evict, destroy      |  |                                                        |
//    | '-----------------------'  | clear, reinstall: its node stays listed, and Down      | clear, reinstall
//    '----------------------------+--------------------------------------------------------'
//
// Power is independent of that. A change makes the computer a described one, and repeating it has no effect. Each
// is decided in one commit; shutdown.hpp has the steps that follow.
// InvalidState, with a cause: a setup call is working on the computer, or it is a machine of a site.
#include <functional>
#include <set>
#include <string>

#include "model/state/computers/inventory.hpp"

namespace clus::model {

// `edit` may run several times, and cannot switch the power. InvalidState: the change contradicts the computer's node.
using ComputerEdit = std::function<Status(Computer&)>;
Status edit_computer(Context context, const std::string& name, const ComputerEdit& edit);

// A node loses power without warning, and starts its cluster service when it gets power.
Status switch_computer(Context context, const std::string& name, bool on);

// Stops it even at the cost of quorum, and does not describe the computer. RpcServerUnavailable: the computer is off.
Status switch_cluster_service(Context context, const std::string& name, bool on);

// The cluster service stops gracefully. RpcServerUnavailable: the computer is off.
Status shut_computer_down(Context context, const std::string& name);
Status reboot_computer(Context context, const std::string& name);

// The computer forgets its cluster. A cluster that all have forgotten is erased, and leaves its account behind.
// RpcServerUnavailable: the computer is off.
Status clear_computer(Context context, const std::string& name);

// Switches it off, clears it, and switches it on.
Status reinstall_computer(Context context, const std::string& name);

// Makes the computer forget its cluster. The caller marks the node as cleared.
void free_computer_of_node(Transaction& tx, const std::string& cluster_id, std::uint32_t number, bool is_off);

enum class Cleanup {
  Possible,
  Assumed,     // the computer is out of reach, but the leniency "missed-cleanup" frees it all the same
  Impossible,  // it is out of reach
  ByName,      // it has forgotten this cluster, so the cleanup hits the one that it has now
};

// Gives a simulated computer back what its node has held. Call it before the node is erased, and with the scope
// keys::kSeq. A computer that misses its cleanup becomes stale; otherwise the caller frees it.
Cleanup part_with_computer(Transaction& tx, const std::string& cluster_id, std::uint32_t number,
                           const std::string& name);

// Does that for the computers of a cluster that is being erased. A creation that is rolled back leaves no former nodes.
void part_with_computers(Transaction& tx, const std::string& cluster_id, bool is_rollback);

// Returns the folded names of those that will become stale, and warns of those that would on Windows.
Result<std::set<std::string>> computers_out_of_reach(Context context, const std::string& cluster_id);

}  // namespace clus::model

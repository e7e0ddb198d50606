#pragma once
// The operations that real clusters assign to the runner of one machine, and the results that the runner reports.
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "failover/order.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Private properties by name. Numbers are decimal, and the texts of a list are lines.
using PropertyTexts = std::map<std::string, std::string>;

// A Network Name, as machines and DNS are to resolve it.
struct HostName {
  std::string label{};
  std::vector<std::string> addresses{};  // of the address resources on which the name depends
  bool operator==(const HostName&) const = default;
};

// What a resource is to run. Whoever may change the cluster chooses every member.
struct Wish {
  std::string type{};            // spelled as in state/resources/standard_types.hpp
  PropertyTexts properties{};    // with their defaults, spelled as the type spells them; without read-only ones
  HostName name{};               // of a Network Name; for other types, of the Network Name that they depend on
  std::string network{};         // of an address: "10.0.0.0/24"; empty: the resource names no network
  std::string leased{};          // the address that EnableDhcp gave the resource before
  bool follows_another = false;  // an address that this resource has had until a move or a failover
  bool operator==(const Wish&) const = default;
};

// A real resource that is online on the machine's node, or has an open order there. Its wish follows the properties, but
// counts only for a start: what runs goes on as it was started.
struct Assignment {
  std::string cluster_id{}, resource_id{}, group_id{};
  std::string name{};                          // of the resource, for the log only
  std::uint32_t order = 0;                     // the number of the resource's last order
  failover::Task task = failover::Task::None;  // None: the resource is online
  Wish wish{};
  Millis looks_alive_ms = 0, is_alive_ms = 0;  // 0: there is no such check
  Millis pending_ms = 0, deadlock_ms = 0;
  std::string waits_for{};                 // the reason that note_wait() has stored for this order
  std::uint32_t maintenance_switches = 0;  // see maintenance.hpp
  Millis first_check_ms = 0;               // for a started resource to pass its health check; 0: up to PendingTimeout
  bool lacks_timeouts = false;             // the resource is a new agent, see adopt_timeouts()
  std::vector<std::string> providers{};    // for a stop: ids of the resource's direct and indirect dependencies
  bool is_to_stop() const { return task == failover::Task::Stop || task == failover::Task::Terminate; }
  bool is_in_maintenance() const { return maintenance_switches % 2 == 1; }
  bool operator==(const Assignment&) const = default;
};

struct Assignments {
  std::vector<Assignment> assignments{};
  std::vector<HostName> names{};         // of all real clusters of the site: online, or on their way to another node
  Millis hold_ms = kDefaultHold_ms;      // of the cluster that has the machine
  std::string cluster_id{};              // of that cluster; empty: no real cluster has the machine
  std::vector<std::string> dll_types{};  // of that cluster
  std::vector<std::string> stuck{};      // ids of the resources that hold their groups on the machine's node
};

// Returns what is asked of a shift. That is nothing unless the node is up with this very shift in a cluster with quorum.
// The call reads one state of each cluster, writes nothing and asks no other machine.
Result<Assignments> read_assignments(Context context, const Shift& shift);

// Returns all real resources of the cluster that has the machine, as assignments without an order.
Result<std::vector<Assignment>> read_possible_assignments(Context context, const std::string& machine);

// Returns what a real resource is to run on any node. InvalidRequest: the resource is simulated.
Result<Wish> read_wish(Context context, const std::string& cluster_id, const std::string& resource_id);

// Returns whether a resource exists and is online.
Result<bool> is_online(Context context, const std::string& cluster_id, const std::string& resource_id);

struct Answer {
  failover::Report report{};
  PropertyTexts results{};  // stored with a report that is not late: the leased "Address"

  // Runs in the same transaction, also if the report is late, or the resource or the cluster is gone.
  std::function<void(Transaction&)> beside{};

  bool is_refusal = false;  // of a start, which was not tried
};

// Takes the report of a shift and does what follows, in one transaction. A report that is late, or comes from a shift
// with which the node is not up, changes nothing and is no error. So does a report whose assignment is older than a
// switch of the maintenance mode.
Status answer(Context context, const Shift& shift, const Assignment& assignment, const Answer& answer);

// Says in whole sentences why the start of an assignment waits. The start has no timeout meanwhile. An empty text
// ends the wait, and PendingTimeout begins anew. Nothing changes if the order was replaced.
Status note_wait(Context context, const Assignment& assignment, const std::string& why);

// Terminates a stuck resource again now, instead of after its RetryPeriodOnFailure. A runner calls this once the
// resource no longer runs.
Status retry_termination(Context context, const std::string& cluster_id, const std::string& resource_id);

// Sets PendingTimeout and DeadlockTimeout of a resource that lacks its timeouts. A value that a user has set stays.
Status adopt_timeouts(Context context, const Assignment& assignment, Millis pending_ms, Millis deadlock_ms);

// Stores read-only properties, such as "StatusDNS", of a resource that is still online by the order of the assignment.
Status note_results(Context context, const Assignment& assignment, const PropertyTexts& results);

}  // namespace clus::model

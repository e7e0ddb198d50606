#pragma once
// Groups as they run in their cluster: what the planner of src/failover is told of the world, what follows for other groups
// when one has advanced, and which groups an event puts on the agenda.
#include <map>
#include <optional>
#include <set>
#include <string>

#include "failover/planner.hpp"
#include "membership/derive.hpp"
#include "model/hosting/dispatch.hpp"
#include "model/hosting/group_store.hpp"
#include "model/state/groups/affinities.hpp"
#include "model/state/groups/agenda.hpp"
#include "model/state/groups/group_event.hpp"
#include "model/state/groups/start_order.hpp"
#include "model/state/nodes/quorum.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// A resource in its group.
struct HostedResource {
  failover::Group group;
  std::size_t at = 0;
  failover::Resource& resource() { return group.resources[at]; }
  const failover::Resource& resource() const { return group.resources[at]; }
};

// The groups of one cluster within a transaction over its scope.
class Hosting {
 public:
  Hosting(Transaction& tx, Context context, const std::string& cluster_id);
  Hosting(const Hosting&) = delete;
  Hosting& operator=(const Hosting&) = delete;

  // Nothing: there is no such group.
  std::optional<failover::Group> load(const std::string& group_id);
  // How much of a resource's group is loaded. An excerpt (excerpt.hpp) serves a start, stop or restart of the resource
  // on its present owner, and questions about the resource.
  enum class Extent { Whole, Excerpt };
  // Fails with refusal::kResourceGone.
  Result<HostedResource> load_resource_with_group(const std::string& resource_id, Extent extent = Extent::Whole);

  // The nodes are read when this or a group is first asked for.
  const failover::World& world();
  Millis now_ms() const { return world_.now_ms; }
  Dispatch& dispatch() { return dispatch_; }

  // Returns whether the owner of the group runs one of its anti-affinity class, and the cluster forbids that.
  bool is_barred_by_rival(const failover::Group& group);

  // Takes the group as far as it gets and writes what has changed. Groups that wait for this one are looked at soon.
  void advance(failover::Group& group);

  // Terminates a resource that is to go on in a group on another node, and writes that. InvalidState, with its cause: its
  // end is not confirmed at once, so the transaction has to fail. HostNodeNotResourceOwner: that node may not own it.
  Status withdraw(HostedResource hosted, failover::NodeNumber to);

  // The next three take up to `limit` groups, and fewer if the transaction is full.

  // Advances the groups that share the earliest due time, as of that time. Returns whether any was due.
  bool advance_first(std::size_t limit);
  // Advances the groups that are due, as of now. Returns whether there may be more.
  bool advance_all(std::size_t limit);
  // Makes what was written before the clock was set back due after as much time as was left then. Returns whether there
  // was any.
  bool follow_clock(std::size_t limit);

  // To be looked at as soon as anybody looks.
  void put_on_agenda(const std::string& group_id);
  // The group of a resource; all groups that are not online, as what they wait for may be there now.
  void put_group_of_on_agenda(const std::string& resource_id);
  void put_waiting_on_agenda();
  void look_if_waiting(const std::string& group_id);  // the same for one group
  // Has a resource and its dependents re-evaluated, after a change that does not concern the rest of their group.
  void put_resource_on_agenda(const std::string& resource_id);

  // Applies an event to the groups that it concerns. What the transaction has no room for goes to the backlog.
  void raise(GroupEvent event);
  // Goes on with the first event of the backlog, as of its time.
  void work_off_backlog();

  // What follows for all groups when members or the quorum have come or gone.
  void follow(const membership::Derived& change);

  // What nodes that come and go mean for every group of the cluster: see failover/node_events.hpp.
  void nodes_are_gone(const std::set<failover::NodeNumber>& nodes);
  void nodes_have_come(const std::set<failover::NodeNumber>& nodes);  // of these, those that are up
  void drain(failover::NodeNumber node, failover::NodeNumber target, bool forced);
  void end_drain(failover::NodeNumber node, failover::DrainedGroups then);

  // Without quorum: the node on which a group begins when that returns.
  void wait_on(const std::string& group_id, failover::NodeNumber node);

  // A group that is about to be deleted stands on no agenda, and nobody waits for it any more.
  void forget(const std::string& group_id);

 private:
  struct Outline;

  void foresee_groups(const std::vector<std::string>& entries);
  void advance_entry(const std::string& entry);
  bool advance_entries(const std::vector<std::string>& entries);
  void set_back(const std::string& group_id);
  const faults::Simulation* commanded() const { return context_.only_looks ? nullptr : context_.simulation; }
  void look_soon(const std::string& group_id, Record& row, const faults::Simulation* simulation,
                 const std::vector<std::string>& resources = {});
  bool leaves_looks_to_backlog();
  bool apply(GroupEvent& event);
  bool for_each_place(GroupEvent& event);
  void read_nodes();
  std::size_t load_of(failover::NodeNumber node);

  void react(const Outline& before, const Outline& after, const failover::Group& group);
  void tell_related(const Outline& before, const failover::Group& group);

  Transaction& tx_;
  const Context context_;
  const std::string cluster_id_;
  failover::World world_;
  bool has_nodes_ = false;  // in world_
  Dispatch dispatch_;
  GroupStore groups_;
  bool has_raised_ = false;    // so further groups may be due at this moment
  bool looks_at_all_ = false;  // by an event in the backlog
  StartOrders orders_;
  Affinities affinities_;
  Agenda agenda_;
  std::optional<std::map<failover::NodeNumber, std::size_t>> loads_;
};

}  // namespace clus::model

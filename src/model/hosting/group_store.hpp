#pragma once
// Reads groups out of their records for the planner, and writes back what it has changed.
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "failover/world.hpp"
#include "model/hosting/dispatch.hpp"
#include "model/state/addresses/address_resources.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/groups/agenda.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// The groups of one cluster within a transaction over its scope.
class GroupStore {
 public:
  GroupStore(Transaction& tx, Context context, std::string cluster_id, const failover::World& world,
             Dispatch& dispatch);

  // Returns nothing if there is no such group. A program that is not only looking will leave its configuration with the
  // group, so its orders go by that.
  std::optional<failover::Group> load(const std::string& group_id);

  // Returns a group that was loaded, as its rows have it.
  const failover::Group& stored(const std::string& group_id) const { return stored_.at(group_id); }

  // Writes a group that was loaded, puts it on the agenda, and logs its journal. Returns whether it has come online, or
  // is so no longer.
  bool save(failover::Group& group);

 private:
  void load_resources(failover::Group& group, std::vector<std::string> ids);
  void find_needs(failover::Group& group);
  void find_links(failover::Group& group);
  void find_subnets(failover::Group& group);

  bool save_row(const failover::Group& group, GroupState was);
  void save_row(const failover::Resource& resource, ResourceState before);
  void save_wishes(const failover::Group& before, const failover::Group& group);

  Transaction& tx_;
  const Context context_;
  const std::string cluster_id_;
  const failover::World& world_;
  Dispatch& dispatch_;
  Agenda agenda_;
  StoredFaults faults_;  // only for their locks
  std::optional<AddressResources> addresses_;
  std::map<std::string, failover::Group> stored_;
  std::map<std::string, faults::Simulation> commanded_;  // what this program leaves with each group that it saves
};

}  // namespace clus::model

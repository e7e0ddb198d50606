#pragma once
// An optimization: decides from a few rows that a change to a resource cannot affect its group, so that the group need
// not be loaded and planned. A resource is idle, or "rests", if both its state and its desired state are offline. The
// planner then uses only its possible owners, PersistentState, type and dependencies.
#include <cstdint>
#include <string>
#include <vector>

#include "model/state/dependencies/resource_dependents.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Checks whether one resource is idle (offline, and meant to be), so that changing it needs no re-evaluation of its
// group. No resource counts as idle if its group must be re-evaluated anyway.
class Rest {
 public:
  Rest(Transaction& tx, Context context, const std::string& cluster_id, std::string id);

  bool holds() const { return holds_; }
  bool holds_in_offline_group() const;
  bool holds_with(const std::vector<std::string>& others) const;

  // Returns whether any of `providers`, or of their own providers, has a list of possible owners. Depending on that
  // resource can then change where the group can run.
  bool may_decide_place(const std::vector<std::string>& providers) const;

  // Returns whether the resource and all its direct and indirect dependents are idle. Its dependencies on other idle
  // resources then affect neither a start nor the group's state.
  bool holds_above() { return holds_ && rests_above(id_); }

  // Returns whether the resource is idle, has no dependents, and can be deleted without re-evaluating its group.
  bool allows_deletion();

  // Returns whether `node` can leave the resource's possible owners without re-evaluating the group: the resource is
  // idle, and the group is settled on another node and awaits no failback.
  bool can_spare(std::uint32_t node) const;

  const std::string& group_id() const { return group_id_; }
  ResourceDependents& dependents() { return dependents_; }

 private:
  bool rests(const std::string& id) const;
  bool rests_above(const std::string& id);

  Transaction& tx_;
  const Context context_;
  const std::string cluster_id_, id_, group_id_;
  const Record group_row_;
  ResourceDependents dependents_;
  bool holds_ = false;
};

}  // namespace clus::model

#pragma once
// An optimization: decides from a few rows that a change to an idle resource cannot affect its group, so that the group
// need not be loaded and re-evaluated. A resource is idle, or "rests", if its state and desired state are offline. Only
// its possible owners, PersistentState, type and dependencies then matter.
#include <cstdint>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"
#include "model/state/dependencies/resource_dependents.hpp"

namespace clus::model {

// Checks whether one resource is idle (offline, and meant to be), so that changing it needs no re-evaluation of its
// group. No resource counts as idle if its group must be re-evaluated anyway.
class Rest {
 public:
  Rest(Transaction& tx, Context context, const std::string& cluster_id, std::string id);

  bool holds() const { return holds_; }
  bool holds_in_offline_group() const;
  bool holds_with(const std::vector<std::string>& others) const;

  // Returns whether depending on `providers` could change where the group can run: one of them, or of their own
  // providers, restricts its possible owners.
  bool may_decide_place(const std::vector<std::string>& providers) const;

  // Returns whether the resource and all its direct and indirect dependents are offline and meant to be. Changing its
  // dependencies on other offline resources then cannot affect the group.
  bool holds_above() { return holds_ && rests_above(id_); }

  // Returns whether the resource is offline, has no dependents, and can be deleted without re-evaluating its group.
  bool allows_deletion();

  // Returns whether `node` can be removed from the resource's possible owners without re-evaluating the group: the
  // resource is meant to stay offline, and the group is on another node, with no move or failback pending.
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

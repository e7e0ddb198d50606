#pragma once
// A look at a group reads and plans all its resources. This tells from a few rows when nothing could follow from it. A
// resource rests if it is offline and not wanted. The planner goes by none of its settings then, but for its possible
// owners, its PersistentState, and what its type and its dependencies mean to others.
#include <cstdint>
#include <string>
#include <vector>

#include "model/state/dependencies/resource_dependents.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Of one resource. Every answer is false if its group is due for a look whatever changes.
class Rest {
 public:
  Rest(Transaction& tx, Context context, const std::string& cluster_id, std::string id);

  bool holds() const { return holds_; }
  bool holds_in_offline_group() const;
  bool holds_with(const std::vector<std::string>& others) const;

  // Returns whether one of these, or of their providers, has a list of possible owners. A dependency on it then decides
  // where the group can run.
  bool may_decide_place(const std::vector<std::string>& providers) const;

  // Returns whether it rests with all that need it, directly or through others. What it needs of resources that rest
  // then decides neither a start nor the state of the group.
  bool holds_above() { return holds_ && rests_above(id_); }

  // Returns whether it rests, nothing needs it, and the group would stay as it is without it.
  bool allows_deletion();

  // Returns whether it rests, and the group neither is on this node nor wants to leave its own.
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

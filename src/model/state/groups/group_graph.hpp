#pragma once
// Groups and group sets of one cluster within a transaction: who is in which set, and who waits for whom. Both are read
// when first needed, and once; a cluster without sets and dependencies costs two reads.
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/groups/group_set.hpp"

namespace clus::model {

class GroupGraph {
 public:
  GroupGraph(Transaction& tx, std::string cluster_id) : tx_(tx), cluster_id_(std::move(cluster_id)) {}

  DependencyGraph& dependencies();
  const std::vector<GroupSet>& sets();
  bool empty() { return dependencies().empty() && sets().empty(); }  // nobody waits for anybody

  const GroupSet* set(const std::string& id);           // null: it is no set
  const GroupSet* set_of(const std::string& group_id);  // null: the group is in none
  bool is_global(const std::string& group_id);          // it is in a global set

  // What a group, or each group of a set, waits for in this cluster: groups and sets by their ids. What it depends on,
  // what its set depends on, and the global sets unless it is in one.
  std::vector<std::string> providers(const std::string& id);

  // The groups that wait for this one.
  std::vector<std::string> dependents(const std::string& group_id);

  // Whether a group or set would wait for itself, through sets of other clusters, too.
  bool is_in_circle(const std::string& id);

  void forget_sets() { sets_.reset(); }  // they have been changed

 private:
  Transaction& tx_;
  const std::string cluster_id_;
  std::optional<DependencyGraph> dependencies_;
  std::optional<std::vector<GroupSet>> sets_;
};

// A set of another cluster, as it is now; nothing: there is no such cluster, or no such set.
struct FoundElsewhere {
  std::string cluster_id;
  GroupSet set;
};
std::optional<FoundElsewhere> find_elsewhere(Transaction& tx, const SetElsewhere& set);

}  // namespace clus::model

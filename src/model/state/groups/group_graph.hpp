#pragma once
// Groups and group sets of one cluster within a transaction: who is in which set, and who waits for whom. Both are read
// when first needed, and once; a cluster without sets and dependencies costs two reads.
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/groups/group_set.hpp"

namespace clus::model {

class GroupGraph {
 public:
  GroupGraph(Transaction& tx, std::string cluster_id) : tx_(tx), cluster_id_(std::move(cluster_id)) {}
  GroupGraph(const GroupGraph&) = delete;
  GroupGraph& operator=(const GroupGraph&) = delete;

  DependencyGraph& dependencies();
  bool empty();  // true only if nobody waits for anybody

  const GroupSet* set(const std::string& id);           // null: it is no set
  const GroupSet* set_of(const std::string& group_id);  // null: the group is in none
  bool is_global(const std::string& group_id);          // it is in a global set

  // Follows the caller, who writes the set with one more group at its end.
  void add_member(const std::string& set_id, const std::string& group_id);

  // What a group, or each group of a set, waits for in this cluster: groups and sets by their ids. What it depends on,
  // what its set depends on, and the global sets unless it is in one.
  std::vector<std::string> providers(const std::string& id);

  // The groups that wait for this one.
  std::vector<std::string> dependents(const std::string& group_id);

  // Whether a group would wait for itself, or a set for itself or one of its groups: through sets of other clusters, too.
  bool is_in_circle(const std::string& id);

  // Returns whether the set or one of its groups is in a circle, as can happen when IsGlobal changes.
  bool has_circle_through(const std::string& set_id);

 private:
  bool has_sets();
  const GroupSet* set_at(const std::string& key);

  Transaction& tx_;
  const std::string cluster_id_;
  std::optional<DependencyGraph> dependencies_;
  std::optional<bool> has_sets_;
  std::map<std::string, std::optional<GroupSet>> sets_;  // by key: those that have been read
  std::vector<std::string> global_sets_;                 // known with has_sets_
};

// A set of another cluster, as it is now; nothing: there is no such cluster, or no such set.
struct FoundElsewhere {
  std::string cluster_id;
  GroupSet set;
};
std::optional<FoundElsewhere> find_elsewhere(Transaction& tx, const SetElsewhere& set);

}  // namespace clus::model

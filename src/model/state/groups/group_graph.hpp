#pragma once
// Groups and group sets of one cluster within a transaction: who is in which set, and who waits for whom. Both are read
// when first needed, and once; a cluster without sets and dependencies costs two reads. Of many sets only those are
// read that matter, where an index finds them.
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/groups/group_set.hpp"
#include "model/state/row_index.hpp"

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

 private:
  void read_sets();
  void read_all_sets(RowIndex& index);
  const GroupSet* set_at(const std::string& key);
  const GroupSet* set_among_all(const std::string& group_id);

  Transaction& tx_;
  const std::string cluster_id_;
  std::optional<DependencyGraph> dependencies_;
  enum class Sets { Unread, Indexed, All } has_ = Sets::Unread;
  std::map<std::string, GroupSet> sets_;  // by id: those that have been read
  std::vector<std::string> global_sets_;
  int searches_ = 0;                                                                 // by set_of()
  std::optional<std::vector<std::pair<std::string_view, const GroupSet*>>> set_of_;  // by the id of the group
};

// A set of another cluster, as it is now; nothing: there is no such cluster, or no such set.
struct FoundElsewhere {
  std::string cluster_id;
  GroupSet set;
};
std::optional<FoundElsewhere> find_elsewhere(Transaction& tx, const SetElsewhere& set);

}  // namespace clus::model

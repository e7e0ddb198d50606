#include "model/state/groups/group_graph.hpp"

#include <algorithm>
#include <set>

#include "model/ground/keys.hpp"
#include "model/catalog/names.hpp"
#include "model/state/groups/group_set.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

void add_all(std::vector<std::string>& to, const std::vector<std::string>& ids) {
  if (ids.empty()) return;
  std::set<std::string> there(to.begin(), to.end());
  for (const std::string& id : ids)
    if (there.insert(id).second) to.push_back(id);
}

// Returns true only if no search that begins in this cluster reaches the set or one of its groups. It tells that only of
// a small set: anything else would cost more than the search.
bool is_surely_unawaited(Transaction& tx, const std::string& cluster_id, const DependencyGraph& dependencies,
                         const GroupSet& set) {
  constexpr std::size_t kManyGroups = 32;
  if (set.is_global || set.groups.size() >= kManyGroups) return false;
  const auto sets_with = [&](const Terms& terms) {
    return tx.find_keys(indexes::kSetsByGroup, cluster_id, terms).size();
  };
  if (sets_with({indexes::kWaitsElsewhere, set.id}) != 0 || !dependencies.dependents(set.id).empty()) return false;
  return std::all_of(set.groups.begin(), set.groups.end(), [&](const std::string& group) {
    return sets_with({group}) == 1 && dependencies.dependents(group).empty();
  });
}

// Groups and sets of all clusters: "<cluster>\<id>".
class Everywhere {
 public:
  Everywhere(Transaction& tx, const std::string& cluster_id, GroupGraph& here) : tx_(tx) {
    graphs_[cluster_id] = &here;
  }

  // What is waited for in one step. A set waits for its groups, unless they are left out, and also while it has none for
  // what they would wait for.
  std::vector<std::string> next(const std::string& at, bool with_groups = true) {
    const auto cut = at.find('\\');
    const std::string cluster_id = at.substr(0, cut), id = at.substr(cut + 1);
    GroupGraph& graph = graph_of(cluster_id);
    std::vector<std::string> found;
    const GroupSet* set = graph.set(id);
    const GroupSet* waiting = set ? set : graph.set_of(id);
    if (set && with_groups) add(found, cluster_id, set->groups);
    add(found, cluster_id, graph.providers(id));
    if (!waiting) return found;
    for (const SetElsewhere& each : waiting->elsewhere)
      if (const auto other = find_elsewhere(tx_, each)) found.push_back(other->cluster_id + '\\' + other->set.id);
    return found;
  }

 private:
  GroupGraph& graph_of(const std::string& cluster_id) {
    auto& graph = graphs_[cluster_id];
    if (!graph) graph = owned_.emplace_back(std::make_unique<GroupGraph>(tx_, cluster_id)).get();
    return *graph;
  }

  static void add(std::vector<std::string>& to, const std::string& cluster_id, const std::vector<std::string>& ids) {
    for (const std::string& id : ids) to.push_back(cluster_id + '\\' + id);
  }

  Transaction& tx_;
  std::map<std::string, GroupGraph*> graphs_;
  std::vector<std::unique_ptr<GroupGraph>> owned_;
};

}  // namespace

DependencyGraph& GroupGraph::dependencies() {
  if (!dependencies_) dependencies_.emplace(tx_, cluster_id_, kGroupDependencies);
  return *dependencies_;
}

bool GroupGraph::empty() { return dependencies().empty() && !has_sets(); }

// Reads the global ones.
bool GroupGraph::has_sets() {
  if (has_sets_) return *has_sets_;
  const bool any = tx_.any(keys::reg_objects(cluster_id_, ObjectKind::GroupSet));
  has_sets_ = any;
  if (!any) return false;
  for (const std::string& key : tx_.find_keys(indexes::kSetsByGroup, cluster_id_, {indexes::kGlobal}))
    if (const GroupSet* found = set_at(key); found && found->is_global) global_sets_.push_back(found->id);
  std::sort(global_sets_.begin(), global_sets_.end());
  return true;
}

const GroupSet* GroupGraph::set_at(const std::string& key) {
  const auto [known, is_new] = sets_.try_emplace(key);
  std::optional<GroupSet>& set = known->second;
  if (const auto record = is_new ? tx_.read(key) : std::nullopt) set = group_set(*record);
  return set ? &*set : nullptr;
}

const GroupSet* GroupGraph::set(const std::string& id) {
  if (!has_sets() || id.find('\\') != std::string::npos) return nullptr;
  const GroupSet* const found = set_at(keys::reg_object(cluster_id_, ObjectKind::GroupSet, id));
  return found && found->id == id ? found : nullptr;
}

// Whoever writes the registry can put a group into several sets. The one with the lowest id counts.
const GroupSet* GroupGraph::set_of(const std::string& group_id) {
  if (!has_sets()) return nullptr;
  const std::vector<std::string> keys = tx_.find_keys(indexes::kSetsByGroup, cluster_id_, {group_id});
  return keys.empty() ? nullptr : set_at(keys.front());
}

void GroupGraph::add_member(const std::string& set_id, const std::string& group_id) {
  const auto known = sets_.find(keys::reg_object(cluster_id_, ObjectKind::GroupSet, set_id));
  if (known == sets_.end()) return;
  if (std::optional<GroupSet>& set = known->second) set->groups.push_back(group_id);
}

bool GroupGraph::is_global(const std::string& group_id) {
  const GroupSet* set = set_of(group_id);
  return set && set->is_global;
}

std::vector<std::string> GroupGraph::providers(const std::string& id) {
  std::vector<std::string> found = dependencies().providers(id);
  const GroupSet* waiting = set(id);
  if (!waiting) waiting = set_of(id);
  if (waiting && waiting->id != id) add_all(found, dependencies().providers(waiting->id));
  if (waiting && waiting->is_global) return found;
  add_all(found, global_sets_);
  return found;
}

std::vector<std::string> GroupGraph::dependents(const std::string& group_id) {
  if (empty()) return {};
  const GroupSet* own = set_of(group_id);
  std::vector<std::string> direct = dependencies().dependents(group_id);
  if (own) add_all(direct, dependencies().dependents(own->id));
  std::set<std::string> found;
  for (const std::string& id : direct) {
    if (const GroupSet* waiting = set(id))
      found.insert(waiting->groups.begin(), waiting->groups.end());
    else
      found.insert(id);
  }
  if (own && own->is_global)
    for (const auto& [key, group] : tx_.list(keys::reg_objects(cluster_id_, ObjectKind::Group)))
      if (!is_global(group.name)) found.insert(group.name);
  return {found.begin(), found.end()};
}

bool GroupGraph::is_in_circle(const std::string& id) {
  const GroupSet* const own = set(id);
  if (!own && !set_of(id) && dependencies().dependents(id).empty()) return false;  // however long the chain below it is
  if (own && is_surely_unawaited(tx_, cluster_id_, dependencies(), *own)) return false;
  const std::string here = cluster_id_ + '\\';
  std::set<std::string> waiting{here + id};
  if (own)
    for (const std::string& group : own->groups) waiting.insert(here + group);
  Everywhere everywhere(tx_, cluster_id_, *this);
  const auto next = [&](const std::string& at) {  // the search begins at "", which is nobody's name
    return at.empty() ? everywhere.next(here + id, false) : everywhere.next(at);
  };
  return find_nearest("", next, [&](const std::string& at) { return waiting.contains(at); }).has_value();
}

bool GroupGraph::has_circle_through(const std::string& set_id) {
  const GroupSet* const own = set(set_id);
  if (!own || global_sets_.empty()) return false;
  const auto is_group_in_circle = [&](const std::string& id) {
    const bool has_own_edges = !dependencies().providers(id).empty() || !dependencies().dependents(id).empty();
    return has_own_edges && is_in_circle(id);
  };
  return is_in_circle(set_id) || std::ranges::any_of(own->groups, is_group_in_circle);
}

std::optional<FoundElsewhere> find_elsewhere(Transaction& tx, const SetElsewhere& wanted) {
  const auto row = tx.read(keys::name(wanted.cluster));
  if (!row || row->number(value::kPending) != 0) return std::nullopt;
  const std::string cluster_id = row->text(value::kCluster);
  const auto key =
      complete_cluster(tx, cluster_id) ? find_object(tx, cluster_id, ObjectKind::GroupSet, wanted.set) : std::nullopt;
  if (!key) return std::nullopt;
  return FoundElsewhere{cluster_id, group_set(*key)};
}

}  // namespace clus::model

#include "model/state/groups/group_graph.hpp"

#include <algorithm>

#include "model/keys.hpp"
#include "model/names.hpp"
#include "model/state/groups/group_set.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

void add_all(std::vector<std::string>& to, const std::vector<std::string>& ids) {
  for (const std::string& id : ids)
    if (std::find(to.begin(), to.end(), id) == to.end()) to.push_back(id);
}

// Groups and sets of all clusters: "<cluster>\<id>".
class Everywhere {
 public:
  Everywhere(Transaction& tx, const std::string& cluster_id, GroupGraph& here) : tx_(tx) {
    graphs_[cluster_id] = &here;
  }

  // What is waited for in one step; a set waits for its groups, and also while it has none for what they would wait
  // for.
  std::vector<std::string> next(const std::string& at) {
    const auto cut = at.find('\\');
    const std::string cluster_id = at.substr(0, cut), id = at.substr(cut + 1);
    GroupGraph& graph = graph_of(cluster_id);
    std::vector<std::string> found;
    const GroupSet* set = graph.set(id);
    const GroupSet* waiting = set ? set : graph.set_of(id);
    if (set) add(found, cluster_id, set->groups);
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

const std::vector<GroupSet>& GroupGraph::sets() {
  if (!sets_) {
    sets_.emplace();
    for (const auto& [key, record] : tx_.list(keys::reg_objects(cluster_id_, ObjectKind::GroupSet)))
      sets_->push_back(group_set(record));
  }
  return *sets_;
}

const GroupSet* GroupGraph::set(const std::string& id) {
  const auto found = std::find_if(sets().begin(), sets().end(), [&](const GroupSet& set) { return set.id == id; });
  return found == sets().end() ? nullptr : &*found;
}

const GroupSet* GroupGraph::set_of(const std::string& group_id) {
  const auto found =
      std::find_if(sets().begin(), sets().end(), [&](const GroupSet& set) { return set.contains(group_id); });
  return found == sets().end() ? nullptr : &*found;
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
  for (const GroupSet& each : sets())
    if (each.is_global) add_all(found, {each.id});
  return found;
}

std::vector<std::string> GroupGraph::dependents(const std::string& group_id) {
  std::vector<std::string> found;
  if (empty()) return found;
  const GroupSet* own = set_of(group_id);
  std::vector<std::string> direct = dependencies().dependents(group_id);
  if (own) add_all(direct, dependencies().dependents(own->id));
  for (const std::string& id : direct) {
    const GroupSet* waiting = set(id);
    add_all(found, waiting ? waiting->groups : std::vector<std::string>{id});
  }
  if (!own || !own->is_global) return found;
  for (const auto& [key, group] : tx_.list(keys::reg_objects(cluster_id_, ObjectKind::Group)))
    if (!is_global(group.name)) add_all(found, {group.name});
  return found;
}

bool GroupGraph::is_in_circle(const std::string& id) {
  Everywhere everywhere(tx_, cluster_id_, *this);
  const std::string start = cluster_id_ + '\\' + id;
  const auto next = [&](const std::string& at) { return everywhere.next(at); };
  const auto first = next(start);
  return std::any_of(first.begin(), first.end(), [&](const std::string& from) {
    return find_nearest(from, next, [&](const std::string& at) { return at == start; }).has_value();
  });
}

std::optional<FoundElsewhere> find_elsewhere(Transaction& tx, const SetElsewhere& wanted) {
  const auto row = tx.read(keys::name(wanted.cluster));
  if (!row || row->number(value::kPending) != 0) return std::nullopt;
  const std::string cluster_id = row->text(value::kCluster);
  const auto key = complete_cluster(tx, cluster_id) ? find_object(tx, cluster_id, ObjectKind::GroupSet, wanted.set) : std::nullopt;
  if (!key) return std::nullopt;
  return FoundElsewhere{cluster_id, group_set(*key)};
}

}  // namespace clus::model

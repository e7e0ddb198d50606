#include "model/state/groups/group_graph.hpp"

#include <algorithm>
#include <set>

#include "model/keys.hpp"
#include "model/names.hpp"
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

const std::vector<GroupSet>& GroupGraph::sets() {
  if (!sets_) {
    sets_.emplace();
    for (const auto& [key, record] : tx_.list(keys::reg_objects(cluster_id_, ObjectKind::GroupSet)))
      sets_->push_back(group_set(record));
    std::sort(sets_->begin(), sets_->end(), [](const GroupSet& a, const GroupSet& b) { return a.id < b.id; });
    for (const GroupSet& each : *sets_)
      if (each.is_global) global_sets_.push_back(each.id);
  }
  return *sets_;
}

const GroupSet* GroupGraph::set(const std::string& id) {
  const auto found = std::lower_bound(sets().begin(), sets().end(), id,
                                      [](const GroupSet& set, const std::string& wanted) { return set.id < wanted; });
  return found == sets().end() || found->id != id ? nullptr : &*found;
}

const GroupSet* GroupGraph::set_of(const std::string& group_id) {
  constexpr int kSearches = 8;  // most transactions ask for one group, and sorting all would cost them more
  if (!set_of_ && ++searches_ <= kSearches) {
    const auto found =
        std::find_if(sets().begin(), sets().end(), [&](const GroupSet& set) { return set.contains(group_id); });
    return found == sets().end() ? nullptr : &*found;
  }
  if (!set_of_) {
    set_of_.emplace();
    for (const GroupSet& each : sets())
      for (const std::string& group : each.groups) set_of_->emplace_back(group, &each);
    std::sort(set_of_->begin(), set_of_->end());
  }
  const auto found = std::lower_bound(set_of_->begin(), set_of_->end(), group_id,
                                      [](const auto& entry, const std::string& wanted) { return entry.first < wanted; });
  return found == set_of_->end() || found->first != group_id ? nullptr : found->second;
}

void GroupGraph::add_member(const std::string& set_id, const std::string& group_id) {
  const GroupSet* const found = set(set_id);
  if (!found) return;
  (*sets_)[static_cast<std::size_t>(found - sets().data())].groups.push_back(group_id);
  set_of_.reset();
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

std::optional<FoundElsewhere> find_elsewhere(Transaction& tx, const SetElsewhere& wanted) {
  const auto row = tx.read(keys::name(wanted.cluster));
  if (!row || row->number(value::kPending) != 0) return std::nullopt;
  const std::string cluster_id = row->text(value::kCluster);
  const auto key = complete_cluster(tx, cluster_id) ? find_object(tx, cluster_id, ObjectKind::GroupSet, wanted.set) : std::nullopt;
  if (!key) return std::nullopt;
  return FoundElsewhere{cluster_id, group_set(*key)};
}

}  // namespace clus::model

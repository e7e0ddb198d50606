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

// Of sets that are global, and of those that wait for another cluster. Every other term is the id of a group.
constexpr char kGlobalTerm[] = "global", kElsewhereTerm[] = "elsewhere";

RowIndex set_index(Transaction& tx, const std::string& cluster_id) {
  return {tx, cluster_id, keys::reg_objects(cluster_id, ObjectKind::GroupSet), [](const Record& key) {
            GroupSet set = group_set(key);
            if (set.is_global) set.groups.emplace_back(kGlobalTerm);
            if (!set.elsewhere.empty()) set.groups.emplace_back(kElsewhereTerm);
            return std::move(set.groups);
          }};
}

// Returns true only if no search that begins in this cluster reaches the set or one of its groups. It tells that only of
// a small set, and only from indexes: anything else would cost more than the search.
bool is_surely_unawaited(Transaction& tx, const std::string& cluster_id, const GroupSet& set) {
  if (set.is_global || set.groups.size() >= kManyRows) return false;
  RowIndex sets = set_index(tx, cluster_id);
  const auto has_sets = [&](const std::string& term, std::size_t count) {
    const auto keys = sets.keys_with(term);
    return keys && keys->size() == count;
  };
  const DependentsIndex index(tx, cluster_id, keys::reg(cluster_id, kGroupDependencies));
  if (!has_sets(kElsewhereTerm, 0) || !has_sets(set.id, 0) || !index.is_current()) return false;
  return index.dependents(set.id).empty() && std::all_of(set.groups.begin(), set.groups.end(), [&](const auto& group) {
           return has_sets(group, 1) && index.dependents(group).empty();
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

bool GroupGraph::empty() {
  if (!dependencies().empty()) return false;
  read_sets();
  return has_ == Sets::All && sets_.empty();
}

// The global ones, at least.
void GroupGraph::read_sets() {
  if (has_ != Sets::Unread) return;
  RowIndex index = set_index(tx_, cluster_id_);
  const auto global = index.keys_with(kGlobalTerm);
  if (!global) return read_all_sets(index);
  has_ = Sets::Indexed;
  for (const std::string& key : *global)
    if (const GroupSet* found = set_at(key); found && found->is_global) global_sets_.push_back(found->id);
  std::sort(global_sets_.begin(), global_sets_.end());
}

void GroupGraph::read_all_sets(RowIndex& index) {
  has_ = Sets::All;
  for (const auto& [key, record] : index.list()) sets_.try_emplace(sets_.end(), record.name, group_set(record));
  global_sets_.clear();
  for (const auto& [id, each] : sets_)
    if (each.is_global) global_sets_.push_back(id);
}

const GroupSet* GroupGraph::set_at(const std::string& key) {
  const auto record = tx_.read(key);
  return record ? &sets_.try_emplace(record->name, group_set(*record)).first->second : nullptr;
}

const GroupSet* GroupGraph::set(const std::string& id) {
  read_sets();
  if (const auto known = sets_.find(id); known != sets_.end()) return &known->second;
  if (has_ == Sets::All || id.find('\\') != std::string::npos) return nullptr;
  const GroupSet* const found = set_at(keys::reg_object(cluster_id_, ObjectKind::GroupSet, id));
  return found && found->id == id ? found : nullptr;
}

// Whoever writes the registry can put a group into several sets. The one with the lowest id counts.
const GroupSet* GroupGraph::set_of(const std::string& group_id) {
  read_sets();
  if (has_ == Sets::All) return set_among_all(group_id);
  RowIndex index = set_index(tx_, cluster_id_);
  const auto keys = index.keys_with(group_id);
  if (!keys) return read_all_sets(index), set_among_all(group_id);
  const GroupSet* first = nullptr;
  for (const std::string& key : *keys)
    if (const GroupSet* each = set_at(key); each && each->contains(group_id) && (!first || each->id < first->id))
      first = each;
  return first;
}

const GroupSet* GroupGraph::set_among_all(const std::string& group_id) {
  constexpr int kSearches = 8;  // most transactions ask for one group, and sorting all would cost them more
  if (!set_of_ && ++searches_ <= kSearches) {
    const auto found =
        std::find_if(sets_.begin(), sets_.end(), [&](const auto& set) { return set.second.contains(group_id); });
    return found == sets_.end() ? nullptr : &found->second;
  }
  if (!set_of_) {
    set_of_.emplace();
    for (const auto& [id, each] : sets_)
      for (const std::string& group : each.groups) set_of_->emplace_back(group, &each);
    std::stable_sort(set_of_->begin(), set_of_->end(), [](const auto& a, const auto& b) { return a.first < b.first; });
  }
  const auto found =
      std::lower_bound(set_of_->begin(), set_of_->end(), group_id,
                       [](const auto& entry, const std::string& wanted) { return entry.first < wanted; });
  return found == set_of_->end() || found->first != group_id ? nullptr : found->second;
}

void GroupGraph::add_member(const std::string& set_id, const std::string& group_id) {
  if (!set(set_id)) return;
  sets_.at(set_id).groups.push_back(group_id);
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
  if (own && is_surely_unawaited(tx_, cluster_id_, *own)) return false;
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
  const auto key =
      complete_cluster(tx, cluster_id) ? find_object(tx, cluster_id, ObjectKind::GroupSet, wanted.set) : std::nullopt;
  if (!key) return std::nullopt;
  return FoundElsewhere{cluster_id, group_set(*key)};
}

}  // namespace clus::model

#include "model/groups/group_dependencies.hpp"

#include <algorithm>

#include "base/contains.hpp"
#include "model/groups/wake.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/settle.hpp"
#include "model/ground/keys.hpp"
#include "model/catalog/names.hpp"
#include "model/state/cluster.hpp"
#include "model/state/groups/group_graph.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/groups/group_set.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/refusals.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

std::string key_of(const std::string& cluster_id, const GroupOrSet& object) {
  return keys::reg_object(cluster_id, object.is_set ? ObjectKind::GroupSet : ObjectKind::Group, object.id);
}

Error missing(const GroupOrSet& object) { return object.is_set ? Error::GroupSetNotAvailable : refusal::kGroupGone; }

bool is_moving(Transaction& tx, const std::string& cluster_id, const GroupOrSet& object) {
  const auto row = object.is_set ? std::nullopt : tx.read(keys::run_group(cluster_id, object.id));
  return row && read_place(*row).is_moving();
}

// Only the dependent may start sooner, and only if it loses a provider.
enum class Providers { AreAdded, MayGo };

template <class Body>
Status change(Context context, const std::string& cluster_id, const GroupOrSet& dependent, Providers providers,
              Body&& body) {
  return change_conditions(context, cluster_id, [&](Transaction& tx, Hosting& hosting) -> Status {
    const auto key = tx.read(key_of(cluster_id, dependent));
    if (!key) return missing(dependent);
    GroupGraph graph(tx, cluster_id);
    const Status changed = body(tx, graph);
    if (changed && providers == Providers::MayGo)
      wake_waiting(tx, hosting, cluster_id, dependent.is_set ? group_set(*key).groups : std::vector{dependent.id});
    return changed;
  });
}

// What speaks against the dependencies as they are now, with those of `dependent` changed. A set waits through its
// groups. Source: MS-CMRP 3.1.4.2.153 and 157.
Error objection(GroupGraph& graph, const GroupOrSet& dependent) {
  if (!dependent.is_set) return graph.is_in_circle(dependent.id) ? Error::CircularDependency : Error::None;
  const auto is_empty = [&](const std::string& id) {
    const GroupSet* set = graph.set(id);
    return set && set->groups.empty();
  };
  const auto providers = graph.dependencies().providers(dependent.id);
  const bool idle = is_empty(dependent.id) || std::any_of(providers.begin(), providers.end(), is_empty);
  if (!graph.set(dependent.id)) return Error::GroupSetNotAvailable;
  return (idle && !providers.empty()) || graph.is_in_circle(dependent.id) ? Error::InvalidParameter : Error::None;
}

bool depends_on_a_set(GroupGraph& graph, const GroupOrSet& dependent) {
  const auto providers = graph.dependencies().providers(dependent.id);
  return std::any_of(providers.begin(), providers.end(),
                     [&](const std::string& id) { return graph.set(id) != nullptr; });
}

std::optional<std::string> id_of(Transaction& tx, const std::string& cluster_id, const GroupOrSet& dependent,
                                 const std::string& name) {
  auto object = dependent.is_set ? std::nullopt : find_object(tx, cluster_id, ObjectKind::Group, name);
  if (!object) object = find_object(tx, cluster_id, ObjectKind::GroupSet, name);
  return object ? std::optional(object->name) : std::nullopt;
}

// The grammar of MS-CMRP 3.1.4.2.157 has braces where its text has round brackets. A name may contain both.
std::string with_round_brackets(std::string text) {
  bool in_name = false;
  for (char& each : text) {
    if (each == '[' || each == ']') in_name = each == '[';
    if (!in_name && (each == '{' || each == '}')) each = each == '{' ? '(' : ')';
  }
  return text;
}

}  // namespace

// Sources: MS-CMRP 3.1.4.2.154, and the page of AddClusterGroupSetDependency, which allows one provider set.
Status add_group_dependency(Context context, const std::string& cluster_id, const GroupOrSet& dependent,
                            const GroupOrSet& provider) {
  return change(context, cluster_id, dependent, Providers::AreAdded, [&](Transaction& tx, GroupGraph& graph) -> Status {
    if (!tx.read(key_of(cluster_id, provider))) return missing(provider);
    if (provider.is_set && is_moving(tx, cluster_id, dependent)) return Error::GroupMoving;
    if (provider.is_set && depends_on_a_set(graph, dependent)) return Error::DependencyAlreadyExists;
    if (const Status added = graph.dependencies().add(dependent.id, provider.id); !added) return added;
    return objection(graph, dependent);
  });
}

Status remove_group_dependency(Context context, const std::string& cluster_id, const GroupOrSet& dependent,
                               const GroupOrSet& provider) {
  return change(context, cluster_id, dependent, Providers::MayGo, [&](Transaction& tx, GroupGraph& graph) -> Status {
    if (!tx.read(key_of(cluster_id, provider))) return missing(provider);
    return graph.dependencies().remove(dependent.id, provider.id);
  });
}

Status set_group_dependency_expression(Context context, const std::string& cluster_id, const GroupOrSet& dependent,
                                       const std::string& text) {
  const auto parsed = parse_conjunction(dependent.is_set ? text : with_round_brackets(text));
  if (!parsed) return Error::InvalidParameter;
  return change(context, cluster_id, dependent, Providers::MayGo, [&](Transaction& tx, GroupGraph& graph) -> Status {
    const auto dependency =
        over_ids(*parsed, [&](const std::string& name) { return id_of(tx, cluster_id, dependent, name); });
    if (!dependency) return dependent.is_set ? Error::GroupSetNotFound : Error::GroupNotFound;
    Dependency each_once;
    const auto before = graph.dependencies().providers(dependent.id);
    for (const std::string& id : names_in(*dependency)) {
      const bool is_new_set = graph.set(id) != nullptr && !contains(before, id);
      if (is_new_set && is_moving(tx, cluster_id, dependent)) return Error::GroupMoving;
      each_once.push_back({id});
    }
    graph.dependencies().set(dependent.id, each_once);
    return objection(graph, dependent);
  });
}

// ---- on sets of other clusters ------------------------------------------------------------------------------------------

namespace {

constexpr char kProviders[] = "CrossClusterProviders";

// The name that the cluster called so has, also when it is called by a node or an address of it.
Result<std::string> own_name(Context context, const std::string& cluster_id) {
  const auto root = context.store.range({keys::cluster(cluster_id), "", 1});
  if (!root) return root.error();
  const auto record = root->kvs.empty() ? std::nullopt : decode(root->kvs.front().value);
  if (!record) return Error::RpcServerUnavailable;
  return record->text(value::kName);
}

auto find_entry(std::vector<std::string>& entries, const std::string& cluster, const std::string& set) {
  return std::find_if(entries.begin(), entries.end(), [&](const std::string& entry) {
    const auto cut = entry.find('\\');
    return cut != std::string::npos && name_key(entry.substr(0, cut)) == name_key(cluster) &&
           same_name(entry.substr(cut + 1), set);
  });
}

}  // namespace

Status add_cross_cluster_dependency(Context context, const std::string& cluster_id, const std::string& set_id,
                                    const std::string& cluster_name, const std::string& set_name) {
  const auto other_id = find_cluster(context, cluster_name);
  if (!other_id) return other_id.error();
  if (*other_id == cluster_id) return Error::InvalidParameter;
  const auto other_name = own_name(context, *other_id);
  if (!other_name) return other_name.error();
  return run(context, {keys::seq(cluster_id), keys::seq(*other_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    const std::string key = key_of(cluster_id, {true, set_id});
    auto record = tx.read(key);
    if (!record) return Error::GroupSetNotAvailable;
    const auto other = find_elsewhere(tx, {*other_name, set_name});
    if (!other) return Error::GroupSetNotFound;
    auto entries = record->list(kProviders);
    if (find_entry(entries, *other_name, other->set.name) != entries.end()) return Error::DependencyAlreadyExists;
    entries.push_back(*other_name + '\\' + other->set.name);
    record->set_list(kProviders, entries);
    tx.write(key, *record);
    if (other->set.groups.empty() || group_set(*record).groups.empty()) return Error::InvalidParameter;
    GroupGraph graph(tx, cluster_id);
    return objection(graph, {true, set_id});
  });
}

Status remove_cross_cluster_dependency(Context context, const std::string& cluster_id, const std::string& set_id,
                                       const std::string& cluster_name, const std::string& set_name) {
  std::string other_name = cluster_name;
  if (const auto other_id = find_cluster(context, cluster_name)) {
    const auto name = own_name(context, *other_id);
    if (name) other_name = *name;
  }
  return change(context, cluster_id, {true, set_id}, Providers::MayGo, [&](Transaction& tx, GroupGraph&) -> Status {
    const std::string key = key_of(cluster_id, {true, set_id});
    auto record = *tx.read(key);
    auto entries = record.list(kProviders);
    auto entry = find_entry(entries, other_name, set_name);
    if (entry == entries.end()) return Error::DependencyNotFound;
    entries.erase(entry);
    if (entries.empty())
      record.remove(kProviders);
    else
      record.set_list(kProviders, entries);
    tx.write(key, record);
    return {};
  });
}

}  // namespace clus::model

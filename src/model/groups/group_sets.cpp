#include "model/groups/group_sets.hpp"

#include <algorithm>

#include "model/groups/affinity.hpp"
#include "model/groups/wake.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/settle.hpp"
#include "model/ground/keys.hpp"
#include "model/catalog/common_properties.hpp"
#include "model/state/groups/group_graph.hpp"
#include "model/state/groups/group_set.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/objects/unsimulated.hpp"
#include "model/state/refusals.hpp"

namespace clus::model {
namespace {

std::string set_key(const std::string& cluster_id, const std::string& id) {
  return keys::reg_object(cluster_id, ObjectKind::GroupSet, id);
}

// A group that joins or leaves a set waits for other things, and its set is ready at another time. `graph` has it in the set.
void wake_for_member(Transaction& tx, Hosting& hosting, const std::string& cluster_id, GroupGraph& graph,
                     const std::string& group_id) {
  wake_waiting(tx, hosting, cluster_id, {group_id});
  wake_waiting(tx, hosting, cluster_id, graph.dependents(group_id));
}

template <class Describe>
Result<std::string> create(Context context, const std::string& cluster_id, const std::string& name,
                           Describe&& describe) {
  std::string id = make_guid(context.clock, context.random);  // not const: a copy could fail after the commit
  const Status created = change_conditions(context, cluster_id, [&](Transaction& tx, Hosting&) -> Status {
    if (const Status free = may_be_called(tx, cluster_id, ObjectKind::GroupSet, name); !free) return free;
    Record key{id, {}};
    key.set_text("Name", name);
    key.set_list("Contains", {});
    describe(key);
    write_object(tx, cluster_id, ObjectKind::GroupSet, key);
    touch_holder(tx, cluster_id, ObjectKind::GroupSet);
    return {};
  });
  if (!created) return created.error();
  return id;
}

// Of all `domains` the first that has the fewest groups.
std::uint32_t least_used(const std::vector<std::uint32_t>& used, std::uint32_t domains) {
  std::uint32_t best = 0;
  auto fewest = static_cast<std::ptrdiff_t>(used.size()) + 1;
  for (std::uint32_t each = 0; each < domains && fewest > 0; ++each) {
    const auto groups = std::count(used.begin(), used.end(), each);
    if (groups >= fewest) continue;
    best = each;
    fewest = groups;
  }
  return best;
}

AvailabilityDomains spread(Transaction& tx, const std::string& cluster_id, const GroupSet& set) {
  std::vector<std::uint32_t> fault, update;
  for (const std::string& id : set.groups) {
    const auto group = tx.read(keys::reg_group(cluster_id, id));
    if (!group) continue;
    fault.push_back(group->number("FaultDomain"));
    update.push_back(group->number("UpdateDomain"));
  }
  return {least_used(fault, set.availability->fault), least_used(update, set.availability->update)};
}

}  // namespace

Result<std::string> create_group_set(Context context, const std::string& cluster_id, const std::string& name) {
  return create(context, cluster_id, name, [](Record&) {});
}

Result<std::string> create_availability_set(Context context, const std::string& cluster_id, const std::string& name,
                                            const AvailabilityDomains& domains, bool reserve_spare_node) {
  if (domains.fault == 0 || domains.update == 0) return Error::InvalidParameter;
  return create(context, cluster_id, name, [&](Record& key) {
    key.set_number("IsAvailabilitySet", 1);
    key.set_number("FaultDomains", domains.fault);
    key.set_number("UpdateDomains", domains.update);
    key.set_number("ReserveSpareNode", reserve_spare_node ? 1 : 0);
    advise_of_unsimulated(context.warnings, ObjectKind::GroupSet, {}, key);
  });
}

Status delete_group_set(Context context, const std::string& cluster_id, const std::string& id) {
  return change_conditions(context, cluster_id, [&](Transaction& tx, Hosting&) -> Status {
    const auto key = tx.read(set_key(cluster_id, id));
    if (!key) return Error::GroupSetNotAvailable;
    if (!key->list("Contains").empty()) return Error::DirNotEmpty;
    DependencyGraph dependencies(tx, cluster_id, kGroupDependencies);
    if (!dependencies.dependents(id).empty()) return Error::DirNotEmpty;
    dependencies.forget(id);
    erase_object(tx, cluster_id, ObjectKind::GroupSet, id);
    touch_holder(tx, cluster_id, ObjectKind::GroupSet);
    return {};
  });
}

Result<std::vector<std::string>> dependents_of_set(Context context, const std::string& cluster_id,
                                                   const std::string& id) {
  std::vector<std::string> names;
  const Status read = inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    names.clear();
    if (!tx.read(set_key(cluster_id, id))) return Error::GroupSetNotAvailable;
    for (const std::string& each : DependencyGraph(tx, cluster_id, kGroupDependencies).dependents(id)) {
      auto dependent = tx.read(keys::reg_group(cluster_id, each));
      if (!dependent) dependent = tx.read(set_key(cluster_id, each));
      if (dependent) names.push_back(dependent->text("Name"));
    }
    return {};
  });
  if (!read) return read.error();
  return names;
}

Status add_group_to_set(Context context, const std::string& cluster_id, const std::string& id,
                        const std::string& group_id, const std::optional<AvailabilityDomains>& domains) {
  return change_conditions(context, cluster_id, [&](Transaction& tx, Hosting& hosting) -> Status {
    auto key = tx.read(set_key(cluster_id, id));
    if (!key) return Error::GroupSetNotAvailable;
    auto group = tx.read(keys::reg_group(cluster_id, group_id));
    if (!group) return refusal::kGroupGone;
    GroupGraph graph(tx, cluster_id);
    if (const GroupSet* has_it = graph.set_of(group_id))
      return has_it->id == key->name ? Error::AlreadyExists : Error::ObjectAlreadyExists;
    const GroupSet* const found = graph.set(key->name);
    if (!found) return Error::GroupSetNotAvailable;
    const GroupSet& set = *found;
    const auto& all = set.availability;
    if (domains && (!all || domains->fault >= all->fault || domains->update >= all->update))
      return Error::InvalidParameter;
    if (all) {
      const AvailabilityDomains place = domains ? *domains : spread(tx, cluster_id, set);
      group->set_number("FaultDomain", place.fault);
      group->set_number("UpdateDomain", place.update);
      tx.write(keys::reg_group(cluster_id, group_id), *group);
    }
    graph.add_member(set.id, group_id);
    key->set_list("Contains", set.groups);
    tx.write(set_key(cluster_id, id), *key);
    if (graph.is_in_circle(group_id)) return Error::CircularDependency;
    wake_for_member(tx, hosting, cluster_id, graph, group_id);
    return {};
  });
}

namespace {

void take_out(Transaction& tx, const std::string& cluster_id, const GroupSet& set, const std::string& group_id) {
  auto key = tx.read(set_key(cluster_id, set.id));
  if (!key) return;
  auto groups = set.groups;
  std::erase(groups, group_id);
  key->set_list("Contains", groups);
  tx.write(set_key(cluster_id, set.id), *key);
}

}  // namespace

Status remove_group_from_set(Context context, const std::string& cluster_id, const std::string& group_id) {
  return change_conditions(context, cluster_id, [&](Transaction& tx, Hosting& hosting) -> Status {
    auto group = tx.read(keys::reg_group(cluster_id, group_id));
    if (!group) return refusal::kGroupGone;
    GroupGraph graph(tx, cluster_id);
    const GroupSet* set = graph.set_of(group_id);
    if (!set) return {};
    wake_for_member(tx, hosting, cluster_id, graph, group_id);
    take_out(tx, cluster_id, *set, group_id);
    if (set->is_global && GroupGraph(tx, cluster_id).is_in_circle(group_id)) return Error::CircularDependency;
    if (!set->availability) return {};
    group->remove("FaultDomain");
    group->remove("UpdateDomain");
    tx.write(keys::reg_group(cluster_id, group_id), *group);
    return {};
  });
}

void forget_group(Transaction& tx, const std::string& cluster_id, const std::string& group_id) {
  GroupGraph graph(tx, cluster_id);
  if (const GroupSet* set = graph.set_of(group_id)) take_out(tx, cluster_id, *set, group_id);
  graph.dependencies().forget(group_id);
  forget_in_rules(tx, cluster_id, group_id);
}

}  // namespace clus::model

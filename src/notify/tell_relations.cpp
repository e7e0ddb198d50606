// Emits the notification events for changed preferred owners, possible owners and dependencies. Group and resource
// events carry the new list or expression, as of that change.
#include <algorithm>
#include <iterator>
#include <set>

#include "base/text.hpp"
#include "model/catalog/dependency.hpp"
#include "model/resources/dependencies.hpp"
#include "model/top/enumerate.hpp"
#include "notify/tell.hpp"

namespace clus::notify {
namespace {

// Returns the IDs of the listed objects as a MULTI_SZ, which is empty if listing them has failed.
std::string ids_of(const Result<std::vector<model::Listed>>& listed) {
  std::string ids;
  if (listed)
    for (const model::Listed& each : *listed) ids += model::text_bytes(each.id);
  return ids + model::text_bytes("");
}

std::string possible_owners(Mirror& mirror, ObjectType type, const Object& object) {
  const model::Context context = mirror.picture().context();
  if (type == ObjectType::ResourceType)
    return ids_of(model::list_type(context, mirror.cluster_id(), object.id, model::list::kTypeNodes));
  return ids_of(model::list_resource(context, mirror.cluster_id(), object.id, model::list::kResourceNodes));
}

bool has_changed(const Transition::Touched& touched, std::string_view folded_value) {
  return touched.stays() && touched.key && touched.key->changed(folded_value);
}

std::set<std::string> providers_in(const model::Value& value) {
  const model::Record record{{}, {value}};
  std::set<std::string> ids;
  for (const auto& id : model::names_in(model::parse_dependency(record.text(value.name)).value_or(model::Dependency())))
    ids.insert(fold_case(id));
  return ids;
}

// Returns the case-folded IDs of the providers that have gained or lost a dependent in this change of dependencies.
std::set<std::string> changed_providers(const KeyChange& key) {
  std::map<std::string, const model::Value*> old;
  for (const model::Value& value : key.before.values) old.emplace(fold_case(value.name), &value);
  std::set<std::string> others;
  for (const ValueChange& change : key.values) {
    const auto was = old.find(change.name);
    const auto before = was == old.end() ? std::set<std::string>() : providers_in(*was->second);
    const auto after = change.removed ? std::set<std::string>() : providers_in(key.value(change));
    std::set_symmetric_difference(before.begin(), before.end(), after.begin(), after.end(),
                                  std::inserter(others, others.end()));
  }
  return others;
}

void tell_of_resources(Transition& transition, const KeyChange& key) {
  const model::Context context = transition.mirror().picture().context();
  const std::string& cluster_id = transition.mirror().cluster_id();
  for (const ValueChange& change : key.values)
    if (const Object* resource = transition.staying(ObjectType::Resource, change.name)) {
      const auto expression = model::dependency_expression(context, cluster_id, resource->id);
      transition.tell_property(ObjectType::Resource, resource_flag::kDependencies, *resource).buffer =
          model::text_bytes(expression ? *expression : "");
    }
  for (const std::string& id : changed_providers(key))
    if (const Object* provider = transition.staying(ObjectType::Resource, id))
      transition.tell(0, ObjectType::Resource, resource_flag::kDependents, *provider).buffer =
          ids_of(model::list_resource(context, cluster_id, provider->id, model::list::kResourceProvides));
}

void tell_of_sets(Transition& transition, const KeyChange& key) {
  const auto tell = [&](const std::string& id, std::uint64_t flag) {
    if (const Object* set = transition.staying(ObjectType::GroupSet, id))
      transition.tell(0, ObjectType::GroupSet, flag, *set);
  };
  for (const ValueChange& change : key.values) tell(change.name, set_flag::kDependencies);
  for (const std::string& id : changed_providers(key)) tell(id, set_flag::kDependents);
}

}  // namespace

void tell_owner_lists(Transition& transition) {
  Mirror& mirror = transition.mirror();
  for (const auto& group : transition.touched(ObjectType::Group))
    if (has_changed(group, "PREFERREDOWNERS"))
      transition.tell_property(ObjectType::Group, group_flag::kPreferredOwners, *group.after).buffer =
          ids_of(model::list_group(mirror.picture().context(), mirror.cluster_id(), group.after->id,
                                   model::list::kGroupNodes));
  for (const ObjectType type : {ObjectType::ResourceType, ObjectType::Resource})
    for (const auto& each : transition.touched(type))
      if (has_changed(each, "POSSIBLEOWNERS"))
        transition.tell_property(type, kind_of(type)->possible_owners_flag, *each.after).buffer =
            possible_owners(mirror, type, *each.after);
}

void tell_owners_of_all(Transition& transition) {
  if (!transition.has_added_or_evicted_node()) return;
  std::optional<std::string> all_nodes;
  for (const ObjectType type : {ObjectType::ResourceType, ObjectType::Resource}) {
    std::set<std::string> told;
    for (const auto& each : transition.touched(type))
      if (!each.stays() || has_changed(each, "POSSIBLEOWNERS")) told.insert(each.id);
    for (const auto& [id, object] : transition.mirror().all(type)) {
      if (object.has_owner_list || told.contains(id)) continue;
      if (!all_nodes) all_nodes = possible_owners(transition.mirror(), type, object);
      const std::uint64_t flag = kind_of(type)->possible_owners_flag;
      (type == ObjectType::Resource ? transition.tell_property(type, flag, object)
                                    : transition.tell(0, type, flag, object))
          .buffer = *all_nodes;
    }
  }
}

void tell_dependencies(Transition& transition) {
  for (const KeyChange& key : transition.changes().keys) {
    if (key.path == kDependenciesKey) tell_of_resources(transition, key);
    if (key.path == kGroupDependenciesKey) tell_of_sets(transition, key);
  }
  for (const auto& set : transition.touched(ObjectType::GroupSet))
    if (has_changed(set, "CROSSCLUSTERPROVIDERS"))
      transition.tell(0, ObjectType::GroupSet, set_flag::kDependencies, *set.after);
}

}  // namespace clus::notify

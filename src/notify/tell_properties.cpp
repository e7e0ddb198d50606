// Emits the notification events for changed common and private properties. Most carry a property list of new values.
#include <algorithm>

#include "base/contains.hpp"
#include "model/state/nodes/link_returns.hpp"
#include "notify/tell.hpp"

namespace clus::notify {
namespace {

using Names = std::vector<std::string>;

std::uint64_t common_flag_of(ObjectType type) {
  return type == ObjectType::Cluster ? cluster_flag::kCommonProperty : kind_of(type)->common_flag;
}

const Object& object_or_cluster(Transition& transition, const Id& id) {
  static const Object cluster;
  const Object* const object = transition.mirror().find(id.first, id.second);
  return object ? *object : cluster;
}

// Emits a property change event with `properties` as its payload. If the list is empty, only version 1 notification
// ports get the event.
void tell_list(Transition& transition, const Id& id, std::uint64_t flag,
               const std::vector<model::ListedProperty>& properties) {
  Event& event = transition.tell_property(id.first, properties.empty() ? 0 : flag, object_or_cluster(transition, id));
  if (!properties.empty()) event.buffer = model::write_property_list(properties);
}

// Converts a changed registry value that is not a predefined property to a property list entry. The entry of a deleted
// value has no data.
model::ListedProperty as_listed(const KeyChange& key, const ValueChange& change) {
  const model::Value& value = key.value(change);
  model::ListedValue listed = model::listed_unknown(value);
  if (change.removed) listed.data.clear();
  return {value.name, {std::move(listed)}};
}

std::vector<model::ListedProperty> changed_private(const KeyChange& key) {
  std::vector<model::ListedProperty> properties;
  for (const ValueChange& change : key.values)
    if (!change.name.empty()) properties.push_back(as_listed(key, change));
  return properties;
}

std::vector<model::ListedProperty> read_common(Mirror& mirror, const Id& id, const Names& names) {
  const model::Target target = target_of(mirror, id).value();
  return mirror.picture().read([&](model::Transaction& tx) {
    return model::read_common(tx, mirror.picture().context(), mirror.cluster_id(), target, names);
  });
}

// Returns whether the value is no common property: its change has another event, or the value is internal.
bool is_no_property(const Id& id, const ValueChange& change) {
  if (id.first == ObjectType::Cluster)
    return change.name == "CLUSTERNAME" || change.name == "DNSDOMAIN" || change.name == "ACCOUNTNAMES";
  if (id.first == ObjectType::Interface && model::same_name(change.name, model::kNoCarrierValue)) return true;
  if (id.first == ObjectType::Interface && model::same_name(change.name, model::kConnectivityValue)) return true;
  if (id.first == ObjectType::Interface && model::same_name(change.name, model::kLinkReturnValue)) return true;
  return change.name == "CONTAINS" || change.name == "PREFERREDOWNERS" || change.name == "POSSIBLEOWNERS" ||
         change.name == "CROSSCLUSTERPROVIDERS";
}

bool has_common(const Id& id, const KeyChange& key) {
  return std::any_of(key.values.begin(), key.values.end(),
                     [&](const auto& change) { return !is_no_property(id, change); });
}

// Emits the common property event for an object whose registry key has changed. The event lists the changed properties,
// both computed and stored, followed by any changed registry values that are not properties.
void tell_common(Transition& transition, const Id& id, model::ObjectKind kind, const KeyChange& key,
                 DerivedChanges& derived) {
  Names names;
  if (auto found = derived.extract(id)) names = std::move(found.mapped());
  std::vector<model::ListedProperty> unknown;
  for (const ValueChange& change : key.values) {
    if (is_no_property(id, change) || change.name.empty()) continue;
    bool is_known = false;
    for (const model::Property& property : model::common_properties(kind)) {
      if (property.is_alias || !model::same_name(model::value_name(property), change.name)) continue;
      if (!contains(names, property.name)) names.emplace_back(property.name);
      is_known = true;
    }
    if (!is_known && !model::find_property(model::common_properties(kind), change.name))
      unknown.push_back(as_listed(key, change));
  }
  auto properties = read_common(transition.mirror(), id, names);
  properties.insert(properties.end(), unknown.begin(), unknown.end());
  tell_list(transition, id, common_flag_of(id.first), properties);
}

void tell_private(Transition& transition, const ObjectKind& kind, const std::string& id, const KeyChange& key) {
  const Object* const object = transition.staying(kind.type, id);
  if (!object) return;
  const bool carries_nothing =
      kind.type == ObjectType::Resource || kind.type == ObjectType::ResourceType || kind.type == ObjectType::GroupSet;
  if (carries_nothing)
    transition.tell_property(kind.type, kind.private_flag, *object);
  else
    tell_list(transition, {kind.type, id}, kind.private_flag, changed_private(key));
}

std::uint32_t operating_version(const model::Record& root) {
  return model::number_of(root, model::ObjectKind::Cluster, "ClusterFunctionalLevel") << 16 |
         model::number_of(root, model::ObjectKind::Cluster, "ClusterUpgradeVersion");
}

void tell_root(Transition& transition, const KeyChange& root, DerivedChanges& derived) {
  const Id id{ObjectType::Cluster, {}};
  if (root.changed("CLUSTERNAME"))
    transition.tell_property(id.first, cluster_flag::kRename, {}).name = transition.mirror().name();
  if (has_common(id, root)) tell_common(transition, id, model::ObjectKind::Cluster, root, derived);
  if (const std::uint32_t version = operating_version(root.after); version != operating_version(root.before))
    transition.tell_of_cluster(0, id.first, cluster_flag::kUpgraded).buffer = model::number_bytes(version);
}

void tell_key(Transition& transition, const ObjectKind& kind, const std::string& folded_id, const KeyChange& key,
              DerivedChanges& derived) {
  const Object* const object = transition.staying(kind.type, folded_id);
  const Id id{kind.type, folded_id};
  if (!object || !has_common(id, key)) return;
  // Skip the event at the lowest detail level: such a port wants no common properties, and reading them is slow.
  if (transition.mirror().picture().detail() == Detail::ChangedNodes) return;
  if (kind.type == ObjectType::GroupSet)  // the content of group set events is undocumented, so send no property list
    transition.tell_property(kind.type, kind.common_flag, *object);
  else
    tell_common(transition, id, kind.stored_as, key, derived);
}

// Reports a change of a group's dependencies as a change of its StatusInformation, because no event flag covers group
// dependencies.
void count_as_status(Transition& transition, const KeyChange& dependencies, DerivedChanges& derived) {
  for (const ValueChange& value : dependencies.values) {
    if (!transition.staying(ObjectType::Group, value.name)) continue;
    Names& names = derived[{ObjectType::Group, value.name}];
    if (!contains(names, "StatusInformation")) names.emplace_back("StatusInformation");
  }
}

}  // namespace

void tell_set_properties(Transition& transition, DerivedChanges& derived) {
  for (const KeyChange& key : transition.changes().keys) {
    if (key.values.empty()) continue;
    const Place place = place_of(key.path);
    if (key.path.empty())
      tell_root(transition, key, derived);
    else if (key.path == "PARAMETERS")
      tell_list(transition, {ObjectType::Cluster, {}}, cluster_flag::kPrivateProperty, changed_private(key));
    else if (key.path == kGroupDependenciesKey)
      count_as_status(transition, key, derived);
    else if (place.kind && place.is_private)
      tell_private(transition, *place.kind, std::string(place.id), key);
    else if (place.kind)
      tell_key(transition, *place.kind, std::string(place.id), key, derived);
  }
}

void tell_derived_properties(Transition& transition, const DerivedChanges& derived) {
  for (const auto& [id, names] : derived)
    tell_list(transition, id, common_flag_of(id.first), read_common(transition.mirror(), id, names));
}

}  // namespace clus::notify

#include "notify/translate.hpp"

#include <utility>

#include "notify/tell.hpp"

namespace clus::notify {
namespace {

// A port of the second kind gets an event for each value, and one of the first kind an event for the key.
void tell_registry(Transition& transition, const KeyChange& key) {
  const auto tell = [&](std::uint32_t bit, std::uint64_t flag) -> Event& {
    return transition.tell({.change = bit, .type = ObjectType::Registry, .flag = flag, .key = key.path, .name = key.path});
  };
  if (key.created || key.deleted) tell(change::kRegistryName, registry_flag::kName);
  if (key.deleted) return;
  std::uint32_t bit = change::kRegistryValue;
  for (const ValueChange& value : key.values) tell(std::exchange(bit, 0), registry_flag::kValue).id = key.value(value).name;
  if (key.secured) tell(change::kRegistryAttributes, registry_flag::kAttributes);
}

// Events that the library raises about its connection. No source tells their content: they name the cluster.
Event of_connection(const Mirror& mirror, std::uint32_t bit, std::uint64_t flag) {
  const std::string& id = mirror.cluster_id();
  return {.change = bit, .type = ObjectType::Cluster, .flag = flag, .subject = id, .id = id, .name = mirror.name()};
}

// Without quorum the cluster cannot be reached; with it again, it can.
Event reachability(const Mirror& mirror) {
  return mirror.has_quorum() ? of_connection(mirror, change::kClusterReconnect, cluster_flag::kReconnect) : destroyed_event(mirror);
}

}  // namespace

// No event of the transaction refers to an object before it is added, or after it is deleted.
std::vector<Event> translate(const store::Batch& batch, const Changes& changes, Mirror& mirror, Extras extras) {
  mirror.picture().approach(batch);
  mirror.read_nodes_of(changes);
  if (extras.derived) extras.derived->expect(changes, mirror);
  Transition transition(batch, changes, mirror);
  DerivedChanges derived = extras.derived ? extras.derived->find(transition) : DerivedChanges();
  if (extras.registry)
    for (const KeyChange& key : changes.keys) tell_registry(transition, key);
  tell_added(transition);
  tell_members(transition);
  tell_set_properties(transition, derived);
  tell_owner_lists(transition);
  tell_dependencies(transition);
  tell_states(transition);
  tell_derived_properties(transition, derived);
  if (extras.derived) tell_owners_of_all(transition);
  tell_deleted(transition);
  tell_membership_and_quorum(transition);
  if (transition.has_other_quorum()) transition.tell(reachability(mirror));
  std::vector<Event> events = transition.take_events();
  std::erase_if(events, [](const Event& event) { return event.change == 0 && event.flag == 0; });
  return events;
}

Event destroyed_event(const Mirror& mirror) { return of_connection(mirror, change::kClusterState, cluster_flag::kState); }

Event lost_events(const Mirror& mirror) {
  return {.change = change::kClusterReconnect,
          .type = ObjectType::Cluster,
          .flag = cluster_flag::kLostNotifications,
          .subject = mirror.cluster_id(),
          .first_name = mirror.name()};
}

}  // namespace clus::notify

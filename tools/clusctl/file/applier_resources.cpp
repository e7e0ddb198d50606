// The Applier's steps for groups, resources and shared volumes.
#include <algorithm>
#include <cstdio>
#include <cstring>

#include "applier.hpp"
#include "base/text.hpp"
#include "difference.hpp"
#include "disks.hpp"
#include "format.hpp"
#include "model/catalog/dependency.hpp"
#include "outcome.hpp"
#include "possible_owners.hpp"
#include "printing/messages.hpp"
#include "printing/progress.hpp"
#include "property_list/property_list.hpp"
#include "tasks/command_lock.hpp"
#include "values.hpp"

namespace clusctl::file {
namespace {

bool is_offline(const Opened& resource) { return state_of(resource) == ClusterResourceOffline; }

bool is_to_be_online(const Opened& object) {
  return number_of(read_values(object.key(KEY_READ).get()), "PersistentState") != 0;
}

}  // namespace

void Applier::wait_for(const std::string& group) {
  wait_for_groups(cluster_, {group}, options_.limit, [] { return true; });
}

// Makes an API call on a resource. If the resource's group is busy, as during a failback to a node that has just
// joined, waits for the group and retries once.
DWORD Applier::when_settled(const Handle& resource, const std::function<DWORD()>& call) {
  const DWORD result = call();
  if (result != ERROR_INVALID_STATE && result != ERROR_CLUSTER_GROUP_MOVING) return result;
  wait_for(group_of(resource.resource()));
  return call();
}

// Notes which resources of a group another program has started or stopped since the survey, unless the file lists them.
// Call this before a step starts or stops any of them.
void Applier::note_foreign_states(const Object& group) {
  for (const Object& each : group.resources) {
    if (each.place.line != 0 || !each.present || differs(each, "offline")) continue;
    const Opened opened(cluster_, Sort::Resource, each.name);
    if (each.offline ? is_to_be_online(opened) && !is_offline(opened) : !is_to_be_online(opened))
      left_alone_.insert(&each);
  }
}

void Applier::disturb(const std::string& group) {
  if (!disturbed_.insert(clus::fold_case(group)).second) return;
  if (const Object* wanted = after_.find(Sort::Group, group)) note_foreign_states(*wanted);
}

void Applier::begin_stop(const Handle& resource) {
  check_begun(when_settled(resource, [&] { return OfflineClusterResource(resource.resource()); }));
}

void Applier::stop(const Opened& resource) {
  if (is_offline(resource)) return;
  const std::string group = group_of(resource.resource());
  disturb(group);
  begin_stop(resource);
  wait_for(group);
}

// Releases the core flag, drive letter, shared volume status or folder that a resource is about to lose, so that
// another resource can take it. `wanted` is null if the resource will be deleted.
void Applier::loosen(const Object& old, const Object* wanted) {
  at(wanted ? *wanted : old);
  const Opened opened(cluster_, Sort::Resource, old.name);
  if (old.core && !(wanted && wanted->core)) beyond_.set_core(old.id, false);
  if (!old.drive.empty() && !(wanted && wanted->drive == old.drive)) set_drive(opened, {});
  if (old.sort == Sort::Volume && !(wanted && wanted->sort == Sort::Volume)) {
    admit(opened, owner_of(open_group(cluster_, group_of_type(present_, kStorageType)->name).group()));
    check_begun(when_settled(opened, [&] { return RemoveResourceFromClusterSharedVolumes(opened.resource()); }));
    disturb(group_of(opened.resource()));
  } else if (old.sort == Sort::Volume && wanted->folder != old.folder) {
    set_folder(opened, old.id);
  }
}

void Applier::remove_resources() {
  std::set<std::string> leaving;  // names of resources that leave their group or are deleted
  std::map<const Object*, const Object*> successors;
  walk(wanted_, [&](const Object& object, const Object& container) {
    if (!object.present || (object.sort != Sort::Resource && object.sort != Sort::Volume)) return;
    successors.emplace(object.present, &object);
    if (&before_.container_of(*object.present) != container.present) leaving.insert(object.present->name);
  });
  for (const Object* gone : left_over_)
    if (gone->sort == Sort::Resource || gone->sort == Sort::Volume) leaving.insert(gone->name);
  const auto has_leaving = [&](const Names& part) {
    return std::any_of(part.begin(), part.end(), [&](const std::string& name) { return leaving.contains(name); });
  };
  walk(present_, [&](const Object& old, const Object&) {
    if (old.sort != Sort::Resource && old.sort != Sort::Volume) return;
    const Object* wanted = successors[&old];
    const bool changes = !wanted || leaving.contains(old.name) || differs(*wanted);
    if (changes) loosen(old, wanted);
    const bool is_torn = leaving.contains(old.name) || std::any_of(old.needs.begin(), old.needs.end(), has_leaving);
    if (old.needs.empty() || (!is_torn && !differs(*wanted, "needs"))) return;
    untied_.insert(&old);
    if (!wanted) return;  // untied below, once offline: a change to a running resource replans its whole group
    const Opened opened(cluster_, Sort::Resource, old.name);
    if (SetClusterResourceDependencyExpression(opened.resource(), wide("").c_str()) == ERROR_SUCCESS) return;
    stop(opened);
    check(SetClusterResourceDependencyExpression(opened.resource(), wide("").c_str()));
  });
  std::vector<const Object*> gone;
  std::copy_if(left_over_.begin(), left_over_.end(), std::back_inserter(gone),
               [](const Object* each) { return each->sort == Sort::Resource || each->sort == Sort::Volume; });
  std::map<std::string, const Object*> stopping;  // one resource of each group, by the group's name
  for (const Object* each : gone) {               // begin all stops before waiting, so that they run in parallel
    at(*each);
    const Opened resource(cluster_, Sort::Resource, each->name);
    disturb(stopping.try_emplace(group_of(resource.resource()), each).first->first);
    if (!is_offline(resource) || is_to_be_online(resource)) begin_stop(resource);
  }
  for (const auto& [group, resource] : stopping) {
    at(*resource);
    wait_for(group);
  }
  for (const Object* each : gone) {
    at(*each);
    if (!each->needs.empty())
      check(SetClusterResourceDependencyExpression(open_resource(cluster_, each->name).resource(), wide("").c_str()));
  }
  for (const Object* each : gone) {
    at(*each);
    check(DeleteClusterResource(open_resource(cluster_, each->name).resource()));
  }
}

void Applier::make_group(const Object& group) {
  at(group);
  if (!group.present) {
    CLUSTER_CREATE_GROUP_INFO info{CLUSTER_CREATE_GROUP_INFO_VERSION, ClusGroupTypeUnknown};
    const std::uint32_t type = group_type_number(group.type);  // may be outside the enum, hence memcpy
    std::memcpy(&info.groupType, &type, sizeof type);
    owned(CreateClusterGroupEx(cluster_, wide(group.name).c_str(), &info), CloseClusterGroup);
  } else if (!same_name(group.present->name, group.name)) {
    check(SetClusterGroupName(open_group(cluster_, group.present->name).group(), wide(group.name).c_str()));
  }
  if (!differs(group)) return;
  const Opened opened(cluster_, Sort::Group, group.name);
  if (group.present && differs(group, "type"))
    write_value(opened.key(KEY_ALL_ACCESS).get(), number_setting("GroupType", group_type_number(group.type)));
  at(group, "node");
  // Move a new group now, before its resources or LockedFromMoving can prevent the move.
  if (!group.present) move_group(group.name, group.node);
  if (differs(group, "preferredOwners")) {
    std::vector<Handle> nodes;
    std::vector<HNODE> handles;
    for (const std::string& name : group.owners)
      handles.push_back(nodes.emplace_back(open_node(cluster_, name)).node());
    at(group, "preferredOwners");
    check(SetClusterGroupNodeList(opened.group(), static_cast<DWORD>(handles.size()), handles.data()));
  }
  set_all(group, group.name);
}

// Returns whether UseNetworkName is set, which Windows accepts only once the resource depends on a network name.
bool Applier::uses_network_name(const Object& resource) { return number_of(resource.own, "UseNetworkName") != 0; }

// Creates or updates a resource in `group`. If `group` is empty, an existing resource stays in its current group.
void Applier::make_resource(const Object& resource, const std::string& group) {
  at(resource);
  if (!resource.present) {
    if (!filled_ || filled_->first != group) filled_.emplace(group, open_group(cluster_, group));
    const Handle& opened = filled_->second;
    owned(CreateClusterResource(opened.group(), wide(resource.name).c_str(), wide(resource.type).c_str(), 0),
          CloseClusterResource);
  } else {
    set_owners(resource, true);
    at(resource);
    if (!group.empty()) move_resource(Opened(cluster_, Sort::Resource, resource.name), group);
  }
  if (!uses_network_name(resource)) set_all(resource, resource.name);
  if (resource.core && differs(resource, "core"))
    beyond_.set_core(Opened(cluster_, Sort::Resource, resource.name).ask_text(CLCTL_GET_ID), true);
}

// Sets a resource's dependencies. The expression uses IDs, because resource names may contain brackets.
void Applier::set_needs(const Object& resource) {
  if (resource.needs.empty() || (!differs(resource, "needs") && !untied_.contains(resource.present))) return;
  at(resource, "needs");
  Needs ids = resource.needs;
  for (Names& part : ids)
    for (std::string& name : part) name = Opened(cluster_, Sort::Resource, name).ask_text(CLCTL_GET_ID);
  const Wide expression = wide(clus::model::format_dependency(ids));
  const Opened opened(cluster_, Sort::Resource, resource.name);
  const auto set = [&] { return SetClusterResourceDependencyExpression(opened.resource(), expression.c_str()); };
  if (const DWORD result = when_settled(opened, set); result != ERROR_RESOURCE_ONLINE) return check(result);
  stop(opened);
  check(set());
}

void Applier::set_drives() {
  for (const Object& group : wanted_.groups)
    for (const Object& disk : group.resources) {
      if (disk.drive.empty() || !differs(disk, "drive")) continue;
      at(disk, "drive");
      set_drive(Opened(cluster_, Sort::Resource, disk.name), disk.drive);
    }
}

void Applier::make_volumes() {
  const auto is_new = [](const Object& volume) { return !volume.present || volume.present->sort != Sort::Volume; };
  const Object* storage = group_of_type(wanted_, kStorageType);
  std::optional<clus::tasks::StorageLock> lock;
  if (std::ranges::any_of(wanted_.volumes, is_new)) lock.emplace(clus::tasks::Caller(), Handle(cluster_));
  for (const Object& volume : wanted_.volumes) {
    make_resource(volume, is_new(volume) ? storage->name : std::string());
    if (!is_new(volume)) continue;
    disturb(storage->name);
    resume(owner_of(open_group(cluster_, storage->name).group()));
    const Handle disk = open_resource(cluster_, volume.name);
    check_begun(when_settled(disk, [&] { return OnlineClusterResource(disk.resource()); }));
  }
  // Handle volumes with an explicit folder first, so that default folder names cannot collide with theirs.
  for (const bool has_folder : {true, false})
    for (const Object& volume : wanted_.volumes) {
      if (has_folder == volume.folder.empty()) continue;
      at(volume);
      const Opened opened(cluster_, Sort::Volume, volume.name);
      if (is_new(volume)) {
        wait_for(storage->name);
        check(AddResourceToClusterSharedVolumes(opened.resource()));
      }
      at(volume, "folder");
      if (differs(volume, "folder")) set_folder(opened, volume.folder);
    }
}

// Returns whether the file changes faults, nodes, networks or resource types, which can affect any resource's start.
bool Applier::changes_surroundings() const {
  bool found = differs(wanted_, "faults");
  for (const Objects* some : {&wanted_.nodes, &wanted_.networks, &wanted_.types})
    for (const Object& each : *some)
      walk(each, [&](const Object& object, const Object&) { found = found || differs(object); });
  return found;
}

// Returns whether the group has a failed resource that the file's changes might repair. Other failed resources are left
// alone, because a test may have failed them on purpose.
bool Applier::may_be_mended(const Object& group) const {
  const auto resources = resources_in(group);
  if (std::none_of(resources.begin(), resources.end(), was_failed)) return false;
  return differs(group) || changes_surroundings() ||
         std::any_of(resources.begin(), resources.end(), [](const Object& each) { return differs(each); });
}

bool Applier::is_touched(const Object& group) const {
  const auto changes = [&](const Object& each) {
    return !each.present || each.present->sort != each.sort || differs(each, "offline") || differs(each, "node") ||
           differs(each, "possibleOwners");
  };
  return disturbed_.contains(clus::fold_case(group.name)) || changes(group) || may_be_mended(group) ||
         std::any_of(group.resources.begin(), group.resources.end(), changes);
}

// Begins to bring a group or shared volume online or offline, as desired. A refused start only produces a warning,
// unless the cluster is unreachable.
void Applier::start(const Object& group) {
  const auto resources = resources_in(group);
  const auto warn_unless_begun = [&](DWORD result) {
    if (result == ERROR_SUCCESS || result == ERROR_IO_PENDING) return;
    if (result == RPC_S_SERVER_UNAVAILABLE) check(result);
    warn(place_.path + ": " + failure(result).text);
  };
  at(group);
  const auto is_left_alone = [&](const Object& each) { return left_alone_.contains(&each); };
  const auto is_to_start = [&](const Object& each) {
    return !each.offline && !is_left_alone(each) && !is_for_other_node(wanted_, group, each);
  };
  const auto is_missing = [&](const Object& each) {
    return is_to_start(each) && state_of(Opened(cluster_, Sort::Resource, each.name)) != ClusterResourceOnline;
  };
  if (is_paused(group.node) && std::ranges::any_of(resources, is_missing)) resume(group.node);
  const bool is_mixed =
      std::any_of(resources.begin(), resources.end(), [](const Object& each) { return each.offline; });
  if (group.sort == Sort::Group && std::ranges::none_of(resources, is_left_alone) &&
      (group.offline || !(is_mixed || spares_providers_))) {
    const Opened opened(cluster_, Sort::Group, group.name);
    if (!group.offline) return warn_unless_begun(OnlineClusterGroup(opened.group(), nullptr));
    if (group.present || is_to_be_online(opened)) check_begun(OfflineClusterGroup(opened.group()));
    return;
  }
  for (const Object& each : resources) {
    at(each);
    if (!is_to_start(each)) continue;
    const Handle resource = open_resource(cluster_, each.name);
    const DWORD result = OnlineClusterResource(resource.resource());
    // ERROR_NETWORK_NOT_AVAILABLE is expected for an address of another subnet.
    if (result != ERROR_NETWORK_NOT_AVAILABLE) warn_unless_begun(result);
  }
}

// Corrects the persistent states after start(). Starting a resource can also start "or" alternatives that should stay
// offline, and a refused start does not set PersistentState.
void Applier::finish_states(const Object& group) {
  const auto persist_online = [](const Opened& opened) {
    if (!is_to_be_online(opened)) write_value(opened.key(KEY_ALL_ACCESS).get(), number_setting("PersistentState", 1));
  };
  for (const Object& each : resources_in(group)) {
    if (left_alone_.contains(&each)) continue;
    at(each, "offline");
    const Opened opened(cluster_, Sort::Resource, each.name);
    if (!each.offline)
      persist_online(opened);
    else if (is_to_be_online(opened) || !is_offline(opened))
      check_begun(OfflineClusterResource(opened.resource()));
  }
  const auto is_to_run = [&](const Object& each) { return !each.offline && !left_alone_.contains(&each); };
  if (group.sort == Sort::Group &&
      (group.resources.empty() ? !group.offline : std::ranges::any_of(group.resources, is_to_run)))
    persist_online(Opened(cluster_, Sort::Group, group.name));
}

// Moves the affected groups to their nodes, and starts or stops their resources. Each phase begins for all groups
// before waiting for any.
void Applier::set_states() {
  const Progress progress("Placing and starting the groups");
  const auto has_providers = [](const Object& each) {
    return each.present && !(each.needed_groups.empty() && each.needed_sets.empty());
  };
  spares_providers_ =
      std::ranges::any_of(wanted_.groups, has_providers) || std::ranges::any_of(wanted_.sets, has_providers);
  std::vector<std::pair<const Object*, std::string>> touched;
  for (const Objects* owned : {&wanted_.groups, &wanted_.volumes})
    for (const Object& group : *owned)
      if (is_touched(group)) touched.emplace_back(&group, group_name(cluster_, group));
  for (const auto& [group, name] : touched) disturb(name);
  const auto for_all = [&](const auto& step) {
    for (const auto& [group, name] : touched) step(*group, name);
    for (const auto& [group, name] : touched) {
      at(*group);
      wait_for(name);
    }
  };
  release_from_rules();
  for_all([&](const Object& group, const std::string& name) { place_group(group, name); });
  for (const Object* group : unpinned_) pin_again(*group);
  std::set<const Object*> admitted;  // groups whose resources lose possible owners only after the start
  for (const auto& [group, name] : touched)
    if (group->sort == Sort::Group && needs_admission(*group)) admitted.insert(group);
  walk(wanted_, [&](const Object& object, const Object& group) {
    if (is_for_other_node(wanted_, group, object) &&
        same_name(owner_of(open_group(cluster_, group.name).group()), group.node))
      stop(Opened(cluster_, Sort::Resource, object.name));
    if (object.sort == Sort::Volume || (object.sort == Sort::Resource && !admitted.contains(&group)))
      set_owners(object, false);
  });
  if (options_.is_preflight) return;
  for_all([&](const Object& group, const std::string&) { start(group); });
  for_all([&](const Object& group, const std::string&) { finish_states(group); });
  for (const Object* group : admitted)
    for (const Object& each : group->resources) set_owners(each, false);
  for (const auto& [group, name] : touched) {
    // Skip resources that were already Failed, because warn_of_old_failures() reports them.
    for (const Object& each : resources_in(*group))
      if (!each.offline && !was_failed(each)) warn_if_resource_failed(cluster_, each);
    if (!group->offline) warn_if_waiting(cluster_, *group);
  }
}

}  // namespace clusctl::file

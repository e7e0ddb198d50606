// The steps of an Applier that concern groups, resources and shared volumes.
#include <algorithm>
#include <cstdio>
#include <cstring>

#include "../explanations.hpp"
#include "../messages.hpp"
#include "../progress.hpp"
#include "../relations.hpp"
#include "applier.hpp"
#include "base/text.hpp"
#include "difference.hpp"
#include "format.hpp"
#include "model/dependency.hpp"
#include "model/state/objects/standard_objects.hpp"
#include "possible_owners.hpp"
#include "property_list/property_list.hpp"
#include "values.hpp"

namespace clusctl::file {
namespace {

void check_begun(DWORD result) {
  if (result != ERROR_IO_PENDING) check(result);
}

template <class Input>
std::string bytes_of(const Input& input) {
  return {reinterpret_cast<const char*>(&input), sizeof input};
}

bool is_offline(const Opened& resource) {
  return GetClusterResourceState(resource.resource(), nullptr, nullptr, nullptr, nullptr) == ClusterResourceOffline;
}

bool is_to_be_online(const Opened& object) {
  return number_of(read_values(object.key(KEY_READ).get()), "PersistentState") != 0;
}

void set_drive(const Opened& disk, const std::string& letter) {
  const CLUS_STORAGE_SET_DRIVELETTER input{clus::model::kPartition, letter.empty() ? 0 : 1U << (letter[0] - 'A')};
  const DWORD result = disk.send(CLCTL_STORAGE_SET_DRIVELETTER, bytes_of(input));
  if (result == ERROR_ALREADY_EXISTS) throw failure_for(result, "Another disk has this letter. Choose another one.");
  check(result);
}

void set_folder(const Opened& volume, const std::string& folder) {
  CLUSTER_SHARED_VOLUME_RENAME_INPUT input{};
  input.InputType = ClusterSharedVolumeRenameInputTypeVolumeOffset;
  input.VolumeOffset = clus::model::kPartitionOffset;
  wide(folder).copy(input.NewVolumeName, MAX_PATH - 1);
  check(volume.send(CLCTL_STORAGE_RENAME_SHARED_VOLUME, bytes_of(input)));
}

// A shared volume is the one resource of its group.
std::span<const Object> resources_in(const Object& group) {
  return group.sort == Sort::Volume ? std::span(&group, 1) : std::span(group.resources);
}

std::string group_name(HCLUSTER cluster, const Object& group) {
  return group.sort == Sort::Volume ? group_of(open_resource(cluster, group.name).resource()) : group.name;
}

bool was_failed(const Object& resource) { return !resource.offline && resource.present && resource.present->is_failed; }

void warn_if_resource_failed(HCLUSTER cluster, const Object& resource) {
  const auto opened = open_if_possible(cluster, Kind::Resource, resource.name);
  if (!opened ||
      GetClusterResourceState(opened->resource(), nullptr, nullptr, nullptr, nullptr) != ClusterResourceFailed)
    return;
  const auto last = explanation_of(opened->resource(), CLUSAPI_EXPLAIN_LAST_FAILURE);
  const std::string text = "Resource \"" + resource.name + "\" stays Failed." + (last ? " " + last->text : "");
  warn(text);
}

// Returns whether the description changes something outside the groups that a start can depend on.
bool changes_surroundings(const Object& wanted) {
  bool found = differs(wanted, "faults");
  for (const Objects* some : {&wanted.nodes, &wanted.networks, &wanted.types})
    for (const Object& each : *some)
      walk(each, [&](const Object& object, const Object&) { found = found || differs(object); });
  return found;
}

}  // namespace

void warn_of_old_failures(HCLUSTER cluster, const Object& wanted) {
  walk(wanted, [&](const Object& object, const Object&) {
    if (was_failed(object)) warn_if_resource_failed(cluster, object);
  });
}

void Applier::wait_for(const std::string& group) {
  wait_for_groups(cluster_, {group}, options_.limit, [] { return true; });
}

void Applier::stop(const Opened& resource) {
  if (is_offline(resource)) return;
  const std::string group = group_of(resource.resource());
  disturbed_.insert(clus::fold_case(group));
  check_begun(OfflineClusterResource(resource.resource()));
  wait_for(group);
}

// It only begins the move. A paused node takes no group, so it is resumed until retire_nodes().
void Applier::move_group(const std::string& group, const std::string& node) {
  const Handle opened = open_group(cluster_, group);
  if (same_name(owner_of(opened.group()), node)) return;
  const Handle target = open_node(cluster_, node);
  if (GetClusterNodeState(target.node()) == ClusterNodePaused) check(ResumeClusterNode(target.node()));
  check_begun(MoveClusterGroup(opened.group(), target.node()));
}

// Both groups have to be on one node. They find their places later.
void Applier::move_resource(const Opened& resource, const std::string& group) {
  const std::string from = group_of(resource.resource());
  if (same_name(from, group)) return;
  disturbed_.insert({clus::fold_case(from), clus::fold_case(group)});
  const Handle target = open_group(cluster_, group);
  move_group(from, owner_of(target.group()));
  wait_for(from);
  check(ChangeClusterResourceGroup(resource.resource(), target.group()));
}

// Takes from a resource what it is not going to have, so that others can take it. Null: the resource is to go.
void Applier::loosen(const Object& old, const Object* wanted) {
  at(wanted ? *wanted : old);
  const Opened opened(cluster_, Sort::Resource, old.name);
  if (old.core && !(wanted && wanted->core)) beyond_.set_core(old.id, false);
  if (!old.drive.empty() && !(wanted && wanted->drive == old.drive)) set_drive(opened, {});
  if (old.sort == Sort::Volume && !(wanted && wanted->sort == Sort::Volume)) {
    check_begun(RemoveResourceFromClusterSharedVolumes(opened.resource()));
    disturbed_.insert(clus::fold_case(group_of(opened.resource())));
  } else if (old.sort == Sort::Volume && wanted->folder != old.folder) {
    set_folder(opened, old.id);
  }
}

void Applier::remove_resources() {
  std::set<std::string> leaving;  // their groups, or the cluster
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
    const Opened opened(cluster_, Sort::Resource, old.name);
    untied_.insert(&old);
    if (SetClusterResourceDependencyExpression(opened.resource(), wide("").c_str()) == ERROR_SUCCESS) return;
    stop(opened);
    check(SetClusterResourceDependencyExpression(opened.resource(), wide("").c_str()));
  });
  std::vector<const Object*> gone;
  std::copy_if(left_over_.begin(), left_over_.end(), std::back_inserter(gone),
               [](const Object* each) { return each->sort == Sort::Resource || each->sort == Sort::Volume; });
  for (const Object* each : gone) {  // all at once, because each takes its time
    at(*each);
    check_begun(OfflineClusterResource(open_resource(cluster_, each->name).resource()));
  }
  for (const Object* each : gone) {
    at(*each);
    const Handle resource = open_resource(cluster_, each->name);
    const std::string group = group_of(resource.resource());
    disturbed_.insert(clus::fold_case(group));
    wait_for(group);
    check(DeleteClusterResource(resource.resource()));
  }
}

void Applier::make_group(const Object& group) {
  at(group);
  if (!group.present) {
    CLUSTER_CREATE_GROUP_INFO info{CLUSTER_CREATE_GROUP_INFO_VERSION, ClusGroupTypeUnknown};
    const std::uint32_t type = group_type_number(group.type);  // also one that the enumeration lacks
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
  if (!group.present || group.present->resources.empty()) move_group(group.name, group.node);  // before it is locked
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

// Windows accepts that setting only after the dependency on the name.
bool Applier::uses_network_name(const Object& resource) { return number_of(resource.own, "UseNetworkName") != 0; }

// An empty name of a group leaves it where it is.
void Applier::make_resource(const Object& resource, const std::string& group) {
  at(resource);
  if (!resource.present) {
    if (!filled_ || filled_->first != group) filled_.emplace(group, open_group(cluster_, group));
    const Handle& opened = filled_->second;
    owned(CreateClusterResource(opened.group(), wide(resource.name).c_str(), wide(resource.type).c_str(), 0),
          CloseClusterResource);
  } else {
    set_owners(resource, true);
    if (!group.empty()) move_resource(Opened(cluster_, Sort::Resource, resource.name), group);
  }
  if (!uses_network_name(resource)) set_all(resource, resource.name);
  if (resource.core && differs(resource, "core"))
    beyond_.set_core(Opened(cluster_, Sort::Resource, resource.name).ask_text(CLCTL_GET_ID), true);
}

// By ids, because a name may have the brackets of an expression.
void Applier::set_needs(const Object& resource) {
  if (resource.needs.empty() || (!differs(resource, "needs") && !untied_.contains(resource.present))) return;
  at(resource, "needs");
  Needs ids = resource.needs;
  for (Names& part : ids)
    for (std::string& name : part) name = Opened(cluster_, Sort::Resource, name).ask_text(CLCTL_GET_ID);
  const Wide expression = wide(clus::model::format_dependency(ids));
  const Opened opened(cluster_, Sort::Resource, resource.name);
  const DWORD result = SetClusterResourceDependencyExpression(opened.resource(), expression.c_str());
  if (result != ERROR_RESOURCE_ONLINE) return check(result);
  stop(opened);
  check(SetClusterResourceDependencyExpression(opened.resource(), expression.c_str()));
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
  for (const Object& volume : wanted_.volumes) {
    make_resource(volume, is_new(volume) ? storage->name : std::string());
    if (!is_new(volume)) continue;
    disturbed_.insert(clus::fold_case(storage->name));
    check_begun(OnlineClusterResource(open_resource(cluster_, volume.name).resource()));
  }
  for (const bool has_folder : {true, false})  // the others take the names that are left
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

// A resource gets new owners before its group moves, and loses the others afterwards.
void Applier::set_owners(const Object& resource, bool adds) {
  if (!differs(resource, "possibleOwners") && !(has_new_nodes_ && resource.present)) return;
  at(resource, "possibleOwners");
  const Handle opened = open_resource(cluster_, resource.name);
  const Names present = possible_owners(opened.resource());
  for (const std::string& node : names_of(cluster_, Kind::Node)) {
    const bool is_wanted = resource.owners.empty() || has_name(resource.owners, node);
    if (is_wanted != adds || has_name(present, node) == adds) continue;
    check((adds ? AddClusterResourceNode : RemoveClusterResourceNode)(opened.resource(),
                                                                      open_node(cluster_, node).node()));
  }
}

// A failure that no change of a file can concern is left alone: a test may have caused it.
bool Applier::may_be_mended(const Object& group) const {
  const auto resources = resources_in(group);
  if (wanted_.place.line == 0 || std::none_of(resources.begin(), resources.end(), was_failed)) return false;
  return differs(group) || changes_surroundings(wanted_) ||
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

// A resource that does not come online is no mistake of the file.
void Applier::start(const Object& group) {
  const auto resources = resources_in(group);
  const auto warn_unless_begun = [&](DWORD result) {
    if (result == ERROR_SUCCESS || result == ERROR_IO_PENDING) return;
    if (result == RPC_S_SERVER_UNAVAILABLE) check(result);
    warn(place_.path + ": " + failure(result).text);
  };
  at(group);
  const bool is_mixed =
      std::any_of(resources.begin(), resources.end(), [](const Object& each) { return each.offline; });
  if (group.sort == Sort::Group && (group.offline || !(is_mixed || spares_providers_))) {
    const Opened opened(cluster_, Sort::Group, group.name);
    if (!group.offline) return warn_unless_begun(OnlineClusterGroup(opened.group(), nullptr));
    if (group.present || is_to_be_online(opened)) check_begun(OfflineClusterGroup(opened.group()));
    return;
  }
  for (const Object& each : resources) {
    at(each);
    if (each.offline || is_for_other_node(wanted_, group, each)) continue;
    const Handle resource = open_resource(cluster_, each.name);
    const DWORD result = OnlineClusterResource(resource.resource());
    if (result != ERROR_NETWORK_NOT_AVAILABLE) warn_unless_begun(result);  // else it is for another subnet
  }
}

// A start takes along every alternative that is needed, and one that is refused stores nothing.
void Applier::finish_states(const Object& group) {
  const auto store_wish = [](const Opened& opened) {
    if (!is_to_be_online(opened)) write_value(opened.key(KEY_ALL_ACCESS).get(), number_setting("PersistentState", 1));
  };
  for (const Object& each : resources_in(group)) {
    at(each, "offline");
    const Opened opened(cluster_, Sort::Resource, each.name);
    if (!each.offline)
      store_wish(opened);
    else if (is_to_be_online(opened) || !is_offline(opened))
      check_begun(OfflineClusterResource(opened.resource()));
  }
  if (group.sort == Sort::Group && !group.offline) store_wish(Opened(cluster_, Sort::Group, group.name));
}

// Each step is begun for all groups before any is waited for.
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
  const auto for_all = [&](const auto& step) {
    for (const auto& [group, name] : touched) step(*group, name);
    for (const auto& [group, name] : touched) {
      at(*group);
      wait_for(name);
    }
  };
  for_all([&](const Object& group, const std::string& name) {
    at(group, "node");
    move_group(name, group.node);
  });
  walk(wanted_, [&](const Object& object, const Object& group) {
    if (is_for_other_node(wanted_, group, object)) stop(Opened(cluster_, Sort::Resource, object.name));
    if (object.sort == Sort::Resource || object.sort == Sort::Volume) set_owners(object, false);
  });
  if (options_.is_preflight) return;
  for_all([&](const Object& group, const std::string&) { start(group); });
  for_all([&](const Object& group, const std::string&) { finish_states(group); });
  const bool is_of_file = wanted_.place.line != 0;  // apply warns of the old failures in all groups
  for (const auto& [group, name] : touched)
    for (const Object& each : resources_in(*group))
      if (!each.offline && !(is_of_file && was_failed(each))) warn_if_resource_failed(cluster_, each);
}

}  // namespace clusctl::file

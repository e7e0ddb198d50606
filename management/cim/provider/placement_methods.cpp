// The WMI methods of group sets and affinity rules.
#include "cim/provider/method_call.hpp"
#include "cim/provider/objects.hpp"
#include "cim/provider/properties.hpp"
#include "cim/provider/storage.hpp"
#include "client/any_order.hpp"

namespace clus::cim {
namespace {

// Opens all groups that an argument lists, so that a wrong name fails the method before anything changes.
std::vector<Handle> open_groups(MethodCall& call, const char* parameter) {
  std::vector<Handle> groups;
  for (const std::string& name : call.texts(parameter)) groups.push_back(call.connection.open(CLUS_OBJECT_GROUP, name));
  return groups;
}

// Removes all groups from a set and then deletes it, because DeleteClusterGroupSet accepts only an empty set.
void remove_set(Connection& connection, const Handle& set) {
  const auto take_out = [&](const std::string& name) {
    return ClusterRemoveGroupFromGroupSet(connection.open(CLUS_OBJECT_GROUP, name).as<HGROUP>());
  };
  check(client::in_any_order(decode_texts(set.ask(CLCTL_GROUPSET_GET_GROUPS)), ERROR_CIRCULAR_DEPENDENCY, take_out));
  check(DeleteClusterGroupSet(set.as<HGROUPSET>()));
}

// Creates a group set by calling `create`, and adds its groups and providers. If adding fails, deletes the set again.
void create_set(MethodCall& call, const std::function<HGROUPSET(LPCWSTR)>& create) {
  const std::string name = call.need("Name").text("Name");
  const auto groups = open_groups(call, "Group");
  std::vector<Handle> providers;
  for (const std::string& each : call.texts("Provider"))
    providers.push_back(call.connection.open(CLUS_OBJECT_GROUPSET, each));
  const auto set = owned(create(wide_name(name).c_str()), CloseClusterGroupSet);
  try {
    for (const Handle& group : groups) check(ClusterAddGroupToGroupSet(set.get(), group.group()));
    for (const Handle& provider : providers) check(AddClusterGroupSetDependency(set.get(), provider.set()));
  } catch (const Failure&) {
    remove_set(call.connection, call.connection.open(CLUS_OBJECT_GROUPSET, name));
    throw;
  }
  call.output.set("CreatedSet", share(object_named(call.connection, CLUS_OBJECT_GROUPSET, name)->snapshot()));
}

void create_availability_set(MethodCall& call) {
  CLUSTER_AVAILABILITY_SET_CONFIG config{1, call.number("UpdateDomains"), call.number("FaultDomains"),
                                         call.number("ReserveSpareNode") != 0};
  create_set(call, [&](LPCWSTR name) { return CreateClusterAvailabilitySet(call.connection.raw(), name, &config); });
}

void add_group_to_set(MethodCall& call) {
  check(ClusterAddGroupToGroupSet(call.handle<HGROUPSET>(), call.open(CLUS_OBJECT_GROUP, "Group").group()));
}

void add_group_with_domains(MethodCall& call) {
  check(ClusterAddGroupToGroupSetWithDomains(call.handle<HGROUPSET>(), call.open(CLUS_OBJECT_GROUP, "Group").group(),
                                             call.number("FaultDomain"), call.number("UpdateDomain")));
}

void set_group_set(MethodCall& call) {
  NamedValues changes = changes_of(Instance(call.input.type), call.input);
  for (auto& [name, value] : changes)
    if (name == "StartupDelayTrigger") name = "StartupSetting";
  set_common(call.subject->handle(), changes);
}

// Applies an optional filter: returns whether `name` is empty, or is in the list that the control code `function`
// returns for `object`.
bool lists_if_given(const Handle& object, DWORD function, const std::string& name) {
  return name.empty() || std::ranges::any_of(decode_texts(object.ask(function)),
                                             [&](const std::string& each) { return same_name(each, name); });
}

bool is_provider_if_given(MethodCall& call, DWORD function, const std::string& name) {
  return call.text("DependentGroup").empty() ||
         lists_if_given(call.open(CLUS_OBJECT_GROUP, "DependentGroup"), function, name);
}

void find_sets(MethodCall& call) {
  Instances found;
  for (const SubjectPtr& each : all_objects(call.connection, CLUS_OBJECT_GROUPSET))
    if ((call.text("Name").empty() || same_name(call.text("Name"), each->name)) &&
        lists_if_given(each->handle(), CLCTL_GROUPSET_GET_GROUPS, call.text("ContainedGroup")) &&
        lists_if_given(each->handle(), CLCTL_GROUPSET_GET_PROVIDER_GROUPSETS, call.text("Provider")) &&
        is_provider_if_given(call, CLUSCTL_GROUP_GET_PROVIDER_GROUPSETS, each->name))
      found.push_back(share(each->snapshot()));
  call.output.set("Sets", found);
}

// Returns whether a group or another set depends on the group set `name`.
bool has_dependents(Connection& connection, const std::string& name) {
  const auto any_depends = [&](CLUSTER_CONTROL_OBJECT kind, DWORD function) {
    return std::ranges::any_of(all_objects(connection, kind),
                               [&](const SubjectPtr& each) { return lists_if_given(each->handle(), function, name); });
  };
  return any_depends(CLUS_OBJECT_GROUPSET, CLCTL_GROUPSET_GET_PROVIDER_GROUPSETS) ||
         any_depends(CLUS_OBJECT_GROUP, CLUSCTL_GROUP_GET_PROVIDER_GROUPSETS);
}

// Implements GroupSet.Remove. A set with dependents is not emptied, because the API will refuse to delete it.
void remove_unused_set(MethodCall& call) {
  if (has_dependents(call.connection, call.subject->name))
    check(DeleteClusterGroupSet(call.handle<HGROUPSET>()));
  else
    remove_set(call.connection, call.subject->handle());
}

void find_groups(MethodCall& call) {
  Texts found;
  for (const SubjectPtr& each : all_objects(call.connection, CLUS_OBJECT_GROUP))
    if (lists_if_given(each->handle(), CLUSCTL_GROUP_GET_PROVIDER_GROUPS, call.text("ProviderGroup")) &&
        is_provider_if_given(call, CLUSCTL_GROUP_GET_PROVIDER_GROUPS, each->name))
      found.push_back(each->name);
  call.output.set("Groups", found);
}

void change_provider(MethodCall& call, decltype(&AddClusterGroupDependency) of_group,
                     decltype(&AddClusterGroupToGroupSetDependency) of_set) {
  const Handle group = call.open(CLUS_OBJECT_GROUP, "Group");
  const bool names_group = !call.text("ProviderGroup").empty();
  if (names_group) check(of_group(group.group(), call.open(CLUS_OBJECT_GROUP, "ProviderGroup").group()));
  if (!names_group || !call.text("Provider").empty())
    check(of_set(group.group(), call.open(CLUS_OBJECT_GROUPSET, "Provider").set()));
}

// Removes a group from this set. Checks membership first, because the API would remove the group from whichever set has
// it.
void remove_group_from_set(MethodCall& call) {
  const Handle group = call.connection.open(CLUS_OBJECT_GROUP, call.need("Group").text("Group"));
  if (std::ranges::count(decode_texts(call.subject->handle().ask(CLCTL_GROUPSET_GET_GROUPS)),
                         group.ask_text(CLCTL_GET_NAME)) == 0)
    throw Failure(Code::NotFound, "The set has no group " + excerpt(call.text("Group")) + '.', ERROR_GROUP_NOT_FOUND);
  check(ClusterRemoveGroupFromGroupSet(group.as<HGROUP>()));
}

void create_rule(MethodCall& call) {
  const std::string name = call.need("Name").text("Name");
  check(ClusterCreateAffinityRule(call.connection.raw(), wide_name(name).c_str(),
                                  static_cast<CLUS_AFFINITY_RULE_TYPE>(call.choice("RuleType", 4))));
  call.output.set("CreatedAffinityRule",
                  share(object_named(call.connection, CLUS_OBJECT_AFFINITYRULE, name)->snapshot()));
}

void set_rule(MethodCall& call) {
  set_common(call.subject->handle(), changes_of(Instance(call.input.type), call.input));
}

void change_groups_of_rule(MethodCall& call, decltype(&ClusterAddGroupToAffinityRule) change) {
  call.need("Groups");
  for (const Handle& group : open_groups(call, "Groups"))
    check(change(call.connection.raw(), wide(call.subject->name).c_str(), group.as<HGROUP>()));
}

// Adds CSVs to an affinity rule, or removes them. Rules contain groups, so each CSV is represented by its owner group.
void change_volumes_of_rule(MethodCall& call, decltype(&ClusterAddGroupToAffinityRule) change) {
  std::vector<Handle> groups;
  for (const std::string& name : call.need("ClusterSharedVolumes").texts("ClusterSharedVolumes")) {
    const SubjectPtr volume = object_named(call.connection, CLUS_OBJECT_RESOURCE, name);
    if (!is_shared_volume(*volume)) throw Failure(Code::NotFound, excerpt(name) + " is not a shared volume.");
    groups.push_back(call.connection.open(CLUS_OBJECT_GROUP, volume->text("OwnerGroup")));
  }
  for (const Handle& group : groups)
    check(change(call.connection.raw(), wide(call.subject->name).c_str(), group.group()));
}

constexpr MethodBody kPlacementMethods[] = {
    {"GroupSet.CreateSet",
     [](MethodCall& call) { create_set(call, std::bind_front(CreateClusterGroupSet, call.connection.raw())); }},
    {"GroupSet.GetSetFrom", find_sets},
    {"GroupSet.GetGroups", find_groups},
    {"GroupSet.SetSet", set_group_set},
    {"GroupSet.AddGroupToSetEx", add_group_with_domains},
    {"GroupSet.AddSetProvider",
     [](MethodCall& call) {
       check(AddClusterGroupSetDependency(call.handle<HGROUPSET>(), call.open(CLUS_OBJECT_GROUPSET, "Provider").set()));
     }},
    {"GroupSet.RemoveSetProvider",
     [](MethodCall& call) {
       check(RemoveClusterGroupSetDependency(call.handle<HGROUPSET>(),
                                             call.open(CLUS_OBJECT_GROUPSET, "Provider").set()));
     }},
    {"GroupSet.AddProviderForGroup",
     [](MethodCall& call) { change_provider(call, AddClusterGroupDependency, AddClusterGroupToGroupSetDependency); }},
    {"GroupSet.RemoveProviderForGroup",
     [](MethodCall& call) {
       change_provider(call, RemoveClusterGroupDependency, RemoveClusterGroupToGroupSetDependency);
     }},
    {"GroupSet.CreateAvailabilitySet", create_availability_set},
    {"GroupSet.AddGroupToSet", add_group_to_set},
    {"GroupSet.RemoveGroupFromSet", remove_group_from_set},
    {"GroupSet.Remove", remove_unused_set},
    {"AffinityRule.CreateAffinityRule", create_rule},
    {"AffinityRule.SetAffinityRule", set_rule},
    {"AffinityRule.AddGroupToAffinityRule",
     [](MethodCall& call) { change_groups_of_rule(call, ClusterAddGroupToAffinityRule); }},
    {"AffinityRule.RemoveGroupFromAffinityRule",
     [](MethodCall& call) { change_groups_of_rule(call, ClusterRemoveGroupFromAffinityRule); }},
    {"AffinityRule.AddClusterSharedVolumeToAffinityRule",
     [](MethodCall& call) { change_volumes_of_rule(call, ClusterAddGroupToAffinityRule); }},
    {"AffinityRule.RemoveClusterSharedVolumeFromAffinityRule",
     [](MethodCall& call) { change_volumes_of_rule(call, ClusterRemoveGroupFromAffinityRule); }},
    {"AffinityRule.RemoveAffinityRule", [](MethodCall& call) {
       check(ClusterRemoveAffinityRule(call.connection.raw(), wide(call.subject->name).c_str()));
     }}};

}  // namespace

std::span<const MethodBody> placement_methods() { return kPlacementMethods; }

}  // namespace clus::cim

// The Applier's steps that move groups between nodes, and resources between groups.
#include "applier.hpp"
#include "base/text.hpp"
#include "cluster/relations.hpp"
#include "difference.hpp"
#include "merge.hpp"
#include "ordering.hpp"
#include "possible_owners.hpp"
#include "tasks/parts.hpp"
#include "values.hpp"

namespace clusctl::file {
namespace {

// Returns a copy of `group` with only its name and the properties that can prevent a move.
Object pins_of(const Object& group) {
  Object pins{Sort::Group, group.name};
  for (const char* name : {"LockedFromMoving", "AntiAffinityClassNames"})
    if (const Setting* setting = setting_in(group.common, name)) put(pins.common, *setting);
  return pins;
}

}  // namespace

bool Applier::is_paused(const std::string& node) const {
  const Object* const described = named(wanted_.nodes, node);
  if (described != nullptr && described->state.empty()) return false;  // ready_nodes() has resumed the node
  return GetClusterNodeState(open_node(cluster_, node).node()) == ClusterNodePaused;
}

// Resumes a paused node, so that it takes groups and starts resources; retire_nodes() pauses the node again. A real
// node stays paused, because its maintenance may be under way.
void Applier::resume(const std::string& node) {
  if (present_.is_real || !is_paused(node)) return;
  check(ResumeClusterNode(open_node(cluster_, node).node()));
  resumed_.push_back(node);
}

// Begins to move a group to a node, without waiting. Does nothing if the node is Down and is meant to stay so.
void Applier::move_group(const std::string& group, const std::string& node) {
  const Handle opened = open_group(cluster_, group);
  if (same_name(owner_of(opened.group()), node)) return;
  const Handle target = open_node(cluster_, node);
  if (stays_down(wanted_, node) && GetClusterNodeState(target.node()) == ClusterNodeDown) return;
  resume(node);
  check_begun(MoveClusterGroup(opened.group(), target.node()));
}

// Returns whether the file assigns the group to a node that may not own some of its offline resources. The group can
// move to that node, and start its other resources there, only while the node is a possible owner of them all.
bool Applier::needs_admission(const Object& group) const {
  return group.places.contains("node") && !can_run_on(wanted_, group, group.node) &&
         can_be_on(wanted_, group, group.node);
}

// Begins to move a group or shared volume to its desired node. Temporarily clears the group properties that could
// prevent the move, except on an existing group of a real cluster.
void Applier::place_group(const Object& group, const std::string& name) {
  at(group, "node");
  const bool is_stated = group.places.contains("node") && can_be_on(wanted_, group, group.node);
  if (!is_stated && !differs(group, "node")) return;
  wait_for(name);  // a pending group refuses to move, and may be about to leave its node
  if (needs_admission(group))
    for (const Object& each : resources_in(group)) {
      if (may_own(group.node, each)) continue;
      const Opened resource(cluster_, Sort::Resource, each.name);
      stop(resource);
      admit(resource, group.node);
    }
  if (same_name(owner_of(open_group(cluster_, name).group()), group.node)) return;
  const bool may_unpin = group.sort == Sort::Group && !(present_.is_real && group.present);
  if (const Object pins = pins_of(group); may_unpin && !pins.common.empty()) {
    Object without{Sort::Group, name};
    without.present = &pins;
    set_properties(Opened(cluster_, Sort::Group, name), without, Scope::Common);
    unpinned_.insert(&group);
    at(group, "node");
  }
  move_group(name, group.node);
}

void Applier::pin_again(const Object& group) {
  set_properties(Opened(cluster_, Sort::Group, group.name), pins_of(group), Scope::Common);
}

// Temporarily makes `node` a possible owner, so that the resource can pass through it. set_owners() undoes this.
void Applier::admit(const Opened& resource, const std::string& node) {
  if (has_name(possible_owners(resource.resource()), node)) return;
  check(AddClusterResourceNode(resource.resource(), open_node(cluster_, node).node()));
  admitted_.emplace(clus::fold_case(resource.name()), std::pair(resource.name(), node));
}

// After a failed step, restores the rules, properties, possible owners and node pauses that earlier steps suspended.
void Applier::restore_guards() {
  const auto attempt = [](const auto& step) {
    try {
      step();
    } catch (const Failure&) {  // already restored, or the object is gone; report the step's error instead
      return;
    }
  };
  for (const auto& [rule, groups] : released_)
    for (const std::string& group : groups) attempt([&, rule = rule] { add_to_rule(cluster_, rule->name, group); });
  for (const Object* group : unpinned_) attempt([&] { pin_again(*group); });
  for (const auto& [key, each] : admitted_)
    attempt([&, &each = each] {
      check(RemoveClusterResourceNode(open_resource(cluster_, each.first).resource(),
                                      open_node(cluster_, each.second).node()));
    });
  for (const std::string& node : resumed_) attempt([&] { check(PauseClusterNode(open_node(cluster_, node).node())); });
}

// Moves a resource to another group. The API requires both groups to be on one node. If they are not, a temporary group
// carries the resource, so that neither group has to move.
void Applier::move_resource(const Opened& resource, const std::string& group) {
  const std::string from = group_of(resource.resource());
  if (same_name(from, group)) return;
  disturb(from);
  disturb(group);
  wait_for(from);
  wait_for(group);
  const Handle source = open_group(cluster_, from), target = open_group(cluster_, group);
  if (same_name(owner_of(source.group()), owner_of(target.group())))
    return check(ChangeClusterResourceGroup(resource.resource(), target.group()));

  stop(resource);
  admit(resource, owner_of(target.group()));
  const std::string name = clus::tasks::free_name(clus::tasks::Handle(cluster_), "Resource in transit");
  owned(CreateClusterGroup(cluster_, wide(name).c_str()), CloseClusterGroup);
  const Handle carrier = open_group(cluster_, name);
  const auto change = [&](const Handle& beside, const Handle& to) {
    move_group(name, owner_of(beside.group()));
    wait_for(name);
    check(ChangeClusterResourceGroup(resource.resource(), to.group()));
  };
  try {
    change(source, carrier);
    change(target, target);
  } catch (const Failure&) {
    if (group_of(resource.resource()) == name) change(source, source);
    DeleteClusterGroup(carrier.group());
    throw;
  }
  check(DeleteClusterGroup(carrier.group()));
}

// Adds a resource's new possible owners (before its group moves), or if `adds` is false, removes the old ones (after
// the move).
void Applier::set_owners(const Object& resource, bool adds) {
  if (!differs(resource, "possibleOwners") && !(has_new_nodes_ && resource.present) &&
      !admitted_.contains(clus::fold_case(resource.name)))
    return;
  at(resource, "possibleOwners");
  const Handle opened = open_resource(cluster_, resource.name);
  const Names present = possible_owners(opened.resource());
  const auto allows = [](const Object* object, const std::string& node) {
    return !object || object->owners.empty() || has_name(object->owners, node);
  };
  const auto admissions = admitted_.equal_range(clus::fold_case(resource.name));
  const auto is_to_change = [&](const std::string& node) {
    const Object* const listed = named(wanted_.nodes, node);
    return allows(&resource, node) != allows(resource.present, node) || (listed && !listed->present) ||
           std::any_of(admissions.first, admissions.second,
                       [&](const auto& each) { return same_name(each.second.second, node); });
  };
  for (const std::string& node : names_of(cluster_, Kind::Node)) {
    if (allows(&resource, node) != adds || has_name(present, node) == adds || !is_to_change(node)) continue;
    if (!adds && same_name(owner_of(open_group(cluster_, group_of(opened.resource())).group()), node))
      // Stop the resource if its group could not leave the node that is being removed as an owner.
      stop(Opened(cluster_, Sort::Resource, resource.name));
    check((adds ? AddClusterResourceNode : RemoveClusterResourceNode)(opened.resource(),
                                                                      open_node(cluster_, node).node()));
  }
}

}  // namespace clusctl::file

// The Applier's steps for injected faults. A fault that the file keeps is suspended ("lifted") if it could affect a
// step, and is later restored with its number and hit count.
#include <algorithm>

#include "applier.hpp"
#include "base/text.hpp"
#include "difference.hpp"
#include "merge_faults.hpp"

namespace clusctl::file {

using clus::faults::Fault;
using FaultKind = clus::faults::Kind;

// Returns whether applying the file may start, stop or move a resource of this group or shared volume.
bool Applier::may_disturb(const Object& group) const {
  const auto changes = [&](const Object& each) {
    return differs(each) || &before_.container_of(*each.present) != group.present;
  };
  if (differs(group) || std::ranges::any_of(group.resources, changes)) return true;
  if (group.resources.size() != group.present->resources.size()) return true;
  if (group.type == kCoreType) return differs(wanted_, "witness") || differs(wanted_, "witnessOnly");
  const auto changes_sort = [](const Object& each) { return !each.present || each.present->sort != each.sort; };
  // A disk passes through Available Storage when it becomes a shared volume or stops being one.
  return group.type == kStorageType &&
         (wanted_.volumes.size() != present_.volumes.size() || std::ranges::any_of(wanted_.volumes, changes_sort));
}

void Applier::lift_faults() {
  const auto is_node = [](const Object* each) { return each->sort == Sort::Node; };
  const auto joins = [](const Object& node) {
    return !node.present || (node.present->state == kDown && node.state != kDown);
  };
  const bool disturbs_all = changes_surroundings() || std::ranges::any_of(left_over_, is_node);
  std::set<std::pair<FaultKind, std::string>> disturbed;  // fault targets, as kind and case-folded name
  for (const Objects* owned : {&wanted_.groups, &wanted_.volumes})
    for (const Object& group : *owned) {
      if (!disturbs_all && !may_disturb(group)) continue;
      for (const Object& each : resources_in(group))
        disturbed.insert(
            {{FaultKind::Resource, clus::fold_case(each.name)}, {FaultKind::Type, clus::fold_case(each.type)}});
    }
  for (const Object* gone : left_over_)
    if (gone->sort == Sort::Resource || gone->sort == Sort::Volume)
      disturbed.emplace(FaultKind::Type, clus::fold_case(gone->type));

  // Lift network faults only if necessary, because nodes then rejoin and groups may move.
  const bool lifts_network_faults = !network_faults_stay(wanted_) || std::ranges::any_of(wanted_.nodes, joins);
  const auto is_in_the_way = [&](const Fault& fault) {
    if (clus::faults::takes_down(fault.kind)) return lifts_network_faults;
    if (fault.kind == FaultKind::Function) return false;  // the calls of `apply` bypass API function faults
    if (fault.kind == FaultKind::Phase) return disturbs_all;
    return disturbed.contains({fault.kind, clus::fold_case(fault.name)});
  };
  // Leave alone a fault that another program has added since the survey.
  const auto is_newer = [&](const Fault& fault) {
    return wanted_.present != nullptr && !options_.is_preflight &&
           std::ranges::none_of(present_.faults,
                                [&](const FaultEntry& each) { return each.fault.number == fault.number; });
  };
  FaultEntries lifted = beyond_.faults();
  std::erase_if(lifted, [&](const FaultEntry& each) {
    return is_newer(each.fault) || (fault_stays(wanted_, each.fault) && !is_in_the_way(each.fault));
  });
  beyond_.clear_faults(lifted);
  lifted_ = std::move(lifted);
}

// Injects the file's new faults, and restores those that were lifted or were deleted along with their target.
void Applier::set_faults() {
  std::set<std::uint32_t> stored;
  for (const FaultEntry& each : beyond_.faults()) stored.insert(each.fault.number);
  for (const FaultEntry& each : wanted_.faults) {
    // The trial run's copy of the cluster has no faults, so skip those that do not come from the file.
    if (options_.is_preflight && each.place.line == 0) continue;
    place_ = each.place;
    if (each.fault.number == 0 || options_.is_preflight)
      beyond_.add_fault(each.fault);
    else if (!stored.contains(each.fault.number))
      beyond_.restore_fault(each.fault);
  }
}

// Restores the lifted faults that the file keeps. Called after a failed step, so that the next apply finds them.
void Applier::restore_lifted_faults() {
  for (const FaultEntry& each : lifted_) {
    try {
      if (fault_stays(wanted_, each.fault)) beyond_.restore_fault(each.fault);
    } catch (const Failure&) {  // ignore an already restored fault or a deleted target, and report the step's error
      continue;
    }
  }
}

}  // namespace clusctl::file

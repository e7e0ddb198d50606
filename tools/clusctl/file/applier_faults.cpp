// The steps of an Applier that concern stored faults. A fault that stays is lifted only if it could affect a step, and
// comes back with its number and hits.
#include <algorithm>

#include "applier.hpp"
#include "base/text.hpp"
#include "difference.hpp"
#include "merge_faults.hpp"

namespace clusctl::file {

using clus::faults::Fault;
using FaultKind = clus::faults::Kind;

// Returns whether a step may start, stop or move something of this wanted group or shared volume.
bool Applier::may_disturb(const Object& group) const {
  const auto changes = [&](const Object& each) {
    return differs(each) || &before_.container_of(*each.present) != group.present;
  };
  if (differs(group) || std::ranges::any_of(group.resources, changes)) return true;
  if (group.resources.size() != group.present->resources.size()) return true;
  if (group.type == kCoreType) return differs(wanted_, "witness") || differs(wanted_, "witnessOnly");
  const auto changes_sort = [](const Object& each) { return !each.present || each.present->sort != each.sort; };
  return group.type == kStorageType &&  // a disk passes through it when it becomes a shared volume, or stops being one
         (wanted_.volumes.size() != present_.volumes.size() || std::ranges::any_of(wanted_.volumes, changes_sort));
}

void Applier::lift_faults() {
  const auto is_node = [](const Object* each) { return each->sort == Sort::Node; };
  const auto joins = [](const Object& node) {
    return !node.present || (node.present->state == kDown && node.state != kDown);
  };
  const bool disturbs_all = changes_surroundings() || std::ranges::any_of(left_over_, is_node);
  std::set<std::pair<FaultKind, std::string>> disturbed;  // the targets of faults, with folded names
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

  // Lifting a network fault brings nodes back, and groups with them.
  const bool lifts_network_faults = !network_faults_stay(wanted_) || std::ranges::any_of(wanted_.nodes, joins);
  const auto is_in_the_way = [&](const Fault& fault) {
    if (clus::faults::takes_down(fault.kind)) return lifts_network_faults;
    if (fault.kind == FaultKind::Function) return false;  // clusctl bypasses it
    if (fault.kind == FaultKind::Phase) return disturbs_all;
    return disturbed.contains({fault.kind, clus::fold_case(fault.name)});
  };
  FaultEntries lifted = beyond_.faults();
  std::erase_if(lifted,
                [&](const FaultEntry& each) { return fault_stays(wanted_, each.fault) && !is_in_the_way(each.fault); });
  beyond_.clear_faults(lifted);
  lifted_ = std::move(lifted);
}

// Besides the lifted faults, those are missing that the steps have deleted with their objects.
void Applier::set_faults() {
  std::set<std::uint32_t> stored;
  for (const FaultEntry& each : beyond_.faults()) stored.insert(each.fault.number);
  for (const FaultEntry& each : wanted_.faults) {
    if (options_.is_preflight && each.place.line == 0) continue;  // the cluster has it, and its copy has none
    place_ = each.place;
    if (each.fault.number == 0 || options_.is_preflight)
      beyond_.add_fault(each.fault);
    else if (!stored.contains(each.fault.number))
      beyond_.restore_fault(each.fault);
  }
}

// After a failed step, so that the next apply still finds the faults that stay.
void Applier::restore_lifted_faults() {
  for (const FaultEntry& each : lifted_) {
    try {
      if (fault_stays(wanted_, each.fault)) beyond_.restore_fault(each.fault);
    } catch (const Failure&) {  // it is back already, or its object is gone; the step's failure is the one to report
      continue;
    }
  }
}

}  // namespace clusctl::file

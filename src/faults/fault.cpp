#include "faults/fault.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "faults/conditions.hpp"

namespace clus::faults {

bool Fault::is_on(std::string_view node) const {
  const auto is_it = [&](const std::string& each) { return same_folded(first_label(each), first_label(node)); };
  return nodes.empty() || std::any_of(nodes.begin(), nodes.end(), is_it);
}

bool Fault::is_about(std::string_view resource_id, std::string_view type) const {
  return kind == Kind::Type ? same_folded(name, type) : kind == Kind::Resource && id == resource_id;
}

const Fault* fault_of_path(const std::vector<Fault>& all, std::string_view disk_id, std::string_view node) {
  // A fault that targets a resource type matches every disk, because that type can only be Physical Disk.
  for (const Fault& each : all)
    if (each.step == Step::Path && (each.kind == Kind::Type || each.id == disk_id) && each.is_on(node)) return &each;
  return nullptr;
}

bool is_of_create(const Fault& fault) {
  if (fault.kind == Kind::Phase) return fault.name == kCreate;
  return fault.kind == Kind::Function && (fault.name == "CreateCluster" || fault.name == "CreateClusterCNOless");
}

bool can_overlap(const Fault& a, const Fault& b) {
  if (is_state(a) || is_state(b)) return false;
  if (!a.nodes.empty() && std::ranges::none_of(a.nodes, [&](const std::string& node) { return b.is_on(node); }))
    return false;
  if (a.kind == Kind::Function && b.kind == Kind::Function) return same_folded(family_of(a.name), family_of(b.name));
  if (a.kind == Kind::Phase && b.kind == Kind::Phase) return a.name == b.name;
  const auto is_of_resources = [](const Fault& each) { return each.kind == Kind::Resource || each.kind == Kind::Type; };
  return is_of_resources(a) && is_of_resources(b) && a.step == b.step &&
         (a.kind != b.kind || same_folded(a.name, b.name));
}

Effect effect_of(const std::vector<Fault>& faults, const Applies& applies, Effect before) {
  Effect sum = before;
  for (const Fault& fault : faults) {
    if (sum.has_outcome()) break;
    if (!applies(fault)) continue;
    if (fault.delay_ms) sum.delay_ms = sum.delay_ms.value_or(0) + *fault.delay_ms;
    if (fault.has_outcome())
      sum = {sum.delay_ms, fault.status, fault.hangs, fault.number, fault.loses_reply, fault.step == Step::Create};
  }
  return sum;
}

bool use_up(std::vector<Fault>& faults, const Applies& applies) {
  bool counted = false;
  for (auto fault = faults.begin(); fault != faults.end();) {
    const bool is_met = applies(*fault), is_last = is_met && fault->has_outcome();
    const bool counts = is_met && fault->times != kAlways;
    counted = counted || counts;
    fault = counts && --fault->times == 0 ? faults.erase(fault) : fault + 1;
    if (is_last) break;
  }
  return counted;
}

std::string origin_of(const Effect& effect) {
  if (effect.fault == 0) return "The scenario of a configuration file injected this.";
  return "Fault " + std::to_string(effect.fault) + " injected this. \"clusctl fault list\" shows the remaining faults.";
}

}  // namespace clus::faults

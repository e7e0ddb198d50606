#include "merge_faults.hpp"

#include <algorithm>
#include <set>

#include "base/text.hpp"
#include "faults/words.hpp"

namespace clusctl::file {
namespace {

using clus::faults::Fault;
using FaultKind = clus::faults::Kind;

// Returns whether one operation could trigger both faults. Refines can_overlap() by looking up each resource's type.
bool order_matters(const Index& index, const Fault& a, const Fault& b) {
  const auto is_of_other_type = [&](const Fault& of_resource, const Fault& of_type) {
    if (of_resource.kind != FaultKind::Resource || of_type.kind != FaultKind::Type) return false;
    const Object* const resource = index.find(Sort::Resource, of_resource.name);
    return resource != nullptr && !clus::same_folded(resource->type, of_type.name);
  };
  return clus::faults::can_overlap(a, b) && !is_of_other_type(a, b) && !is_of_other_type(b, a);
}

std::string key_of(const Fault& fault) { return clus::fold_case(clus::faults::describe(fault)); }

}  // namespace

void merge_faults(Object& wanted, const Object& present) {
  if (wanted.faults.empty()) return;
  constexpr std::uint32_t kNewest = UINT32_MAX;
  const auto rank_of = [&](const FaultEntry& each) { return each.fault.number == 0 ? kNewest : each.fault.number; };
  const Index index(wanted);
  std::map<std::string, std::set<std::uint32_t>> unmatched;
  for (const FaultEntry& each : present.faults) unmatched[key_of(each.fault)].insert(each.fault.number);
  // Faults take effect in the order of their numbers. So an existing fault keeps its number only if that is higher than
  // the numbers of the overlapping faults before it in the file.
  for (auto each = wanted.faults.begin(); each != wanted.faults.end(); ++each) {
    std::uint32_t last_before = 0;
    for (auto earlier = wanted.faults.begin(); earlier != each; ++earlier)
      if (order_matters(index, earlier->fault, each->fault)) last_before = std::max(last_before, rank_of(*earlier));
    std::set<std::uint32_t>& numbers = unmatched[key_of(each->fault)];
    const auto kept = numbers.upper_bound(last_before);
    each->fault.number = kept == numbers.end() ? 0 : numbers.extract(kept).value();
  }
  std::ranges::stable_sort(wanted.faults, {}, rank_of);
}

bool fault_stays(const Object& wanted, const Fault& stored) {
  return std::ranges::any_of(wanted.faults, [&](const FaultEntry& each) { return each.fault.number == stored.number; });
}

bool network_faults_stay(const Object& wanted) {
  bool has_any = false;
  for (const FaultEntry& each : wanted.present->faults) {
    if (!clus::faults::takes_down(each.fault.kind)) continue;
    if (!fault_stays(wanted, each.fault)) return false;
    has_any = true;
  }
  return has_any;
}

}  // namespace clusctl::file

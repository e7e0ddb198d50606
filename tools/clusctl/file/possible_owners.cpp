#include "possible_owners.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "base/text.hpp"

namespace clusctl::file {
namespace {

bool is_real(const Object& cluster) { return cluster.is_real || (cluster.present && cluster.present->is_real); }

}  // namespace

bool may_own(const std::string& node, const Object& resource) {
  return resource.owners.empty() || has_name(resource.owners, node);
}

bool can_run_on(const Object& cluster, const Object& group, const std::string& node) {
  const auto may = [&](const Object& resource) { return may_own(node, resource); };
  if (group.sort == Sort::Volume) return may(group);
  if (std::ranges::all_of(group.resources, may)) return true;
  if (is_real(cluster)) return false;

  // Case-folded names of the resources that cannot run on the node, and of the resources that have dependents.
  std::set<std::string> barred, needed;
  const auto is_barred = [&](const std::string& name) { return barred.contains(clus::fold_case(name)); };
  const auto is_lost = [&](const Names& any_of) { return std::ranges::all_of(any_of, is_barred); };
  for (bool grows = true; std::exchange(grows, false);)
    for (const Object& each : group.resources)
      if (!may(each) || std::ranges::any_of(each.needs, is_lost))
        grows = barred.insert(clus::fold_case(each.name)).second || grows;
  for (const Object& each : group.resources)
    for (const Names& any_of : each.needs)
      for (const std::string& name : any_of) needed.insert(clus::fold_case(name));
  return std::ranges::includes(needed, barred);  // the group can run if every resource without dependents can
}

bool can_be_on(const Object& cluster, const Object& group, const std::string& node) {
  if (can_run_on(cluster, group, node)) return true;
  const auto may_stay = [&](const Object& each) { return group.offline || each.offline || may_own(node, each); };
  return !is_real(cluster) && std::ranges::all_of(resources_in(group), may_stay);
}

bool is_for_other_node(const Object& cluster, const Object& group, const Object& resource) {
  return resource.sort == Sort::Resource && !resource.owners.empty() && !has_name(resource.owners, group.node) &&
         can_run_on(cluster, group, group.node);
}

}  // namespace clusctl::file

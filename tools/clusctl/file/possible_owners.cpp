#include "possible_owners.hpp"

#include <algorithm>
#include <map>

#include "base/text.hpp"
#include "failover/candidates.hpp"

namespace clusctl::file {

bool can_run_on(const Object& cluster, const Object& group, const std::string& node) {
  const auto may = [&](const Object& resource) { return resource.owners.empty() || has_name(resource.owners, node); };
  if (group.sort == Sort::Volume) return may(group);
  if (std::ranges::all_of(group.resources, may)) return true;

  constexpr clus::failover::NodeNumber kThisNode = 1, kOtherNode = 2;
  std::map<std::string, std::size_t> positions;
  for (std::size_t i = 0; i < group.resources.size(); ++i) positions[clus::fold_case(group.resources[i].name)] = i;
  clus::failover::Group planned;
  planned.is_real = cluster.is_real || (cluster.present && cluster.present->is_real);
  for (const Object& each : group.resources) {
    clus::failover::Resource& resource = planned.resources.emplace_back();
    resource.possible = {may(each) ? kThisNode : kOtherNode};
    for (const Names& any_of : each.needs) {
      auto& part = resource.needs.emplace_back();
      for (const std::string& name : any_of)
        if (const auto at = positions.find(clus::fold_case(name)); at != positions.end()) part.push_back(at->second);
    }
  }
  return clus::failover::can_host(planned, kThisNode);
}

bool is_for_other_node(const Object& cluster, const Object& group, const Object& resource) {
  return resource.sort == Sort::Resource && !resource.owners.empty() && !has_name(resource.owners, group.node) &&
         can_run_on(cluster, group, group.node);
}

}  // namespace clusctl::file

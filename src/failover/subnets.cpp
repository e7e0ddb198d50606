#include "failover/subnets.hpp"

#include <algorithm>

#include "base/contains.hpp"
#include "failover/candidates.hpp"
#include "failover/needs.hpp"

namespace clus::failover {

std::vector<bool> on_standby(const Group& group, NodeNumber node) {
  const std::vector<Resource>& all = group.resources;
  std::vector<bool> standby(all.size(), false);
  for (std::size_t i = 0; i < all.size(); ++i) standby[i] = contains(all[i].other_sites, node);
  if (contains(standby, true)) return standby;  // Available Storage has only disks, so the rules below do not apply
  const auto is_barred = [&](const Resource& each) {
    return contains(each.off_network, node) || !can_run_on(each, node);
  };
  if (std::none_of(all.begin(), all.end(), is_barred)) return standby;

  const std::vector<std::size_t> order = in_order_of_needs(group);
  std::vector<bool> can_run(all.size(), false);
  for (const std::size_t i : order) can_run[i] = !is_barred(all[i]) && has_what_it_needs(all[i], can_run);

  std::vector<bool> is_essential(all.size(), false);
  for (const std::size_t i : top_level(group)) is_essential[i] = true;
  for (auto i = order.rbegin(); i != order.rend(); ++i) {  // visit dependents before their providers
    standby[*i] = !can_run[*i] && !is_essential[*i];
    if (standby[*i]) continue;
    for (const auto& any_of : all[*i].needs) {
      if (std::any_of(any_of.begin(), any_of.end(), [&](std::size_t each) { return can_run[each]; })) continue;
      for (const std::size_t each : any_of) is_essential[each] = true;
    }
  }
  return standby;
}

bool awaits_other_owner(const Group& group, std::size_t resource, NodeNumber node) {
  if (!on_standby(group, node)[resource]) return false;
  return std::ranges::any_of(with_needs(group, resource),
                             [&](std::size_t each) { return !can_run_on(group.resources[each], node); });
}

void want_substitutes(Group& group) {
  std::vector<Resource>& all = group.resources;
  const std::vector<bool> standby = on_standby(group);
  if (!contains(standby, true)) return;
  const auto is_replaced = [&](std::size_t each) {
    return all[each].wanted && standby[each] && awaits_other_owner(group, each, group.place.owner());
  };
  const auto is_wanted_here = [&](std::size_t each) { return all[each].wanted && !standby[each]; };
  for (std::size_t i = 0; i < all.size(); ++i) {
    for (const auto& any_of : all[i].needs) {
      if (!is_wanted_here(i) || std::ranges::any_of(any_of, is_wanted_here) ||
          std::ranges::none_of(any_of, is_replaced))
        continue;
      for (const std::size_t substitute : any_of) {
        if (standby[substitute]) continue;
        for (const std::size_t each : with_needs(group, substitute)) {
          all[each].wanted = true;
          if (persists(group, all[i])) all[each].persistent_state = kStarted;
        }
      }
    }
  }
}

}  // namespace clus::failover

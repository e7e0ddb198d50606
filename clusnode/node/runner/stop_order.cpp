#include "node/runner/stop_order.hpp"

#include <algorithm>
#include <set>

#include "runner/lock_names.hpp"

namespace clus::node {
namespace {

constexpr Millis kLeftoverLimit_ms = 300'000;  // timeout for stopping a deleted resource: DeadlockTimeout's default

}  // namespace

// Sorts providers before their dependents, by the number of direct and indirect providers. Deleted resources have none,
// and sort by lock revision, because each took its lock after its providers had started.
void sort_providers_first(std::vector<Leftover>& leftovers) {
  std::ranges::sort(leftovers, {}, [](const Leftover& each) {
    return std::pair(each.assignment.providers.size(), each.lock.revision);
  });
}

std::vector<Adoption> plan_adoptions(const std::vector<Leftover>& leftovers, runner::Permissions& permissions) {
  std::vector<Adoption> adoptions;
  std::set<std::string> needed;  // ids of resources that must keep running, because a dependent may not be stopped
  for (auto [lock, assignment] : leftovers) {
    auto grant = permissions.find(lock.name);
    if (!grant) {
      needed.insert(assignment.providers.begin(), assignment.providers.end());
      continue;
    }
    grant->lingers = true;  // the resource required fencing when it started, whatever the allowlist says now
    if (auto* const script = std::get_if<runner::ScriptGrant>(&grant->what)) {
      script->owes_stop = !lock.notes_stops;
      script->resource_id = lock.resource_id;
      script->instance = runner::fit_for_lock(lock.instance);
    }
    assignment.resource_id = lock.name;
    adoptions.push_back({lock, *std::move(grant), assignment});
  }
  std::erase_if(adoptions, [&](const Adoption& each) { return needed.contains(each.lock.resource_id); });
  return adoptions;
}

Result<std::vector<Leftover>> read_leftovers(model::Context context, const std::string& machine,
                                             const std::vector<runner::Lock>& locks) {
  std::vector<Leftover> leftovers;
  if (locks.empty()) return leftovers;
  const auto all = model::read_possible_assignments(context, machine);
  if (!all) return all.error();
  for (const runner::Lock& lock : locks) {
    model::Assignment assignment{
        .cluster_id = lock.cluster_id, .group_id = lock.group_id, .name = lock.name, .deadlock_ms = kLeftoverLimit_ms};
    const auto own = std::ranges::find(*all, lock.resource_id, &model::Assignment::resource_id);
    if (own != all->end()) assignment = *own;
    leftovers.push_back({lock, assignment});
  }
  sort_providers_first(leftovers);
  return leftovers;
}

}  // namespace clus::node

#include "node/runner/leaseless_hands.hpp"

#include "base/log.hpp"

namespace clus::node {

void LeaselessHands::adopt_leftovers(runner::Permissions& permissions, runner::Foreman& foreman) {
  const std::vector<Leftover> leftovers = stop_list_.leftovers();
  for (const Adoption& each : plan_adoptions(leftovers, permissions)) {
    log::info("Stopping resource \"" + each.assignment.name + "\", which the previous lease has left.");
    adoptions_.emplace(each.lock.name, each);
    foreman.adopt(each.assignment);
  }
  for (const auto& [lock, assignment] : leftovers)
    if (!adoptions_.contains(lock.name))
      log::warning("Resource \"" + assignment.name + "\" may still run, and keeps its lock. The allowlist does not " +
                   "permit its stop, or that of a dependent. Allow the resource again, or stop it yourself.");
}

Status LeaselessHands::release(const model::Assignment& assignment) {
  const runner::Lock& lock = adoptions_.at(assignment.resource_id).lock;
  stop_list_.remove(lock.name, lock.resource_id);
  adoptions_.erase(assignment.resource_id);
  return {};
}

void LeaselessHands::begin(const model::Assignment& assignment, runner::Call call) {
  calls_.begin(assignment, adoptions_.at(assignment.resource_id).grant, call);
}

bool LeaselessHands::has_running_action(const model::Assignment& assignment) {
  return processes_.has_running_action(assignment.resource_id);
}

}  // namespace clus::node

#include "setup/prepare.hpp"

#include <algorithm>
#include <utility>

#include "model/cluster/real_machines.hpp"
#include "setup/recover.hpp"

namespace clus::setup {
namespace {

// Returns whether the new cluster will run real resources. Fails with IncompatibleVersions if it would, but some
// machine's daemon is too old.
Result<bool> decide_real(const Environment& environment, const model::Plan& plan) {
  if (!environment.of_machines || environment.config.clusnode.simulates_resources) return false;
  const auto is_real = model::any_has_runner(environment.model(), plan.nodes);
  if (!is_real || !*is_real) return is_real;
  if (const Status ready = model::check_daemons(environment.model()); !ready) return ready.error();
  return true;
}

bool refuses_address(const Findings& findings) {
  return std::ranges::any_of(findings.refusals,
                             [](const auto& each) { return each.first.first == Phase::CreateIPAddressResources; });
}

}  // namespace

Result<Prepared> prepare(const Environment& environment, const CreateRequest& request) {
  // 1. Validate the request by itself: name, management point, nodes and addresses (validate.cpp).
  auto plan = validate(request, environment.config.cloud);
  if (!plan) return plan.error();

  // 2. Decide whether the cluster will run real resources, and if so, check that all daemons support that.
  const auto is_real = decide_real(environment, *plan);
  if (!is_real) return is_real.error();
  plan->is_real = *is_real;

  // 3. Clean up after abandoned setup calls, so that their leftovers do not block the name or a node (recover.cpp).
  if (const Status recovered = recover(environment); !recovered) return recovered.error();
  if (const Status freed = free_if_cleaned(environment, plan->nodes); !freed) return freed.error();

  // 4. Validate the simulated computers, their networks and their domain (computer_plan.cpp). A rejection is not an
  // error here: it fails the corresponding setup phase later.
  Result<Findings> findings = environment.of_machines
                                  ? Findings()
                                  : plan_with_computers(environment.model(), environment.config, request, *plan);
  if (!findings) return findings.error();
  plan->is_refused = refuses_address(*findings);

  // Conflicts with other clusters, over the name or a node, are detected later, when CreateCall reserves them.
  return Prepared{std::move(*plan), std::move(*findings)};
}

}  // namespace clus::setup

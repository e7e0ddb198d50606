#include "setup/create.hpp"

#include <algorithm>
#include <utility>

#include "base/cause.hpp"
#include "base/log.hpp"
#include "model/cluster/members.hpp"
#include "model/ground/keys.hpp"
#include "model/state/addresses/address_index.hpp"
#include "setup/create_call.hpp"
#include "setup/embedded_link.hpp"
#include "setup/prepare.hpp"
#include "setup/scenario_names.hpp"
#include "store/memory/memory_owners.hpp"

namespace clus::setup {
namespace {

constexpr std::size_t kMostInterfacesAtOnce = 256;

Status carry_out(CreateCall& call, WaitingLink& link, model::Attempt& attempt) {
  attempt.id = call.plan().attempt_id;
  attempt.cluster_id = call.plan().cluster_id;
  run(call, link);
  if (call.status() == Error::None) return {};
  log::error("cluster " + call.plan().name + " was not created: " + call.failure_in_words());
  call.explain();
  return call.status();
}

// Returns whether the call neither reports, waits nor is known to fail, and fits into one commit.
bool can_create_at_once(const Environment& environment, const WaitingLink& link, const Prepared& prepared, const Progress& progress) {
  const auto& [plan, findings] = prepared;
  const config::Scenario& scenario = environment.config.scenario;
  const bool waits = plan.is_real || scenario.pace_ms != 0 || scenario.has_setup_faults() || !link.answers_at_once(plan.nodes);
  const bool fails = !environment.is_administrator || !findings.refusals.empty();
  const std::size_t interfaces = plan.nodes.size() * std::max<std::size_t>({plan.addresses.size(), plan.networks.size(), 1});
  return !progress && !waits && !fails && interfaces <= kMostInterfacesAtOnce;
}

// Makes the commits of a call as one. Nobody sees its attempt then, so that needs no owner. Returns nothing when nothing was
// tried, because the index of addresses has to be made first, or because phases have faults: their uses outlast a
// create that fails.
std::optional<Status> create_at_once(const Environment& environment, const Prepared& prepared, model::Attempt& attempt) {
  const model::Plan& plan = prepared.plan;
  const auto unseen = store::make_memory_owners();
  bool tried = false;
  const Status made = model::run(environment.model(), {std::string(model::keys::kSeq)}, [&](model::Transaction& tx) -> Status {
    tried = has_address_index(tx) && PhaseFaults::has_none_for_create(tx, plan.name);
    if (!tried) return {};
    const Environment inside{environment.store, *unseen, environment.random, environment.clock, environment.config,
                             environment.simulation, &tx, environment.of_machines};
    const auto link = make_embedded_link();
    CreateCall call(inside, *link, plan, {}, {}, prepared.findings);
    return carry_out(call, *link, attempt);
  }, {{model::keys::faults_of_create(plan.name)}, {}});
  if (made.error() == Error::OutcomeUnknown) (void)model::undo_create(environment.model(), attempt.id, attempt.cluster_id);
  if (made && !tried) return std::nullopt;
  return made;
}

Status create_in_steps(Environment environment, WaitingLink& link, Prepared prepared, const Progress& progress, model::Attempt& attempt) {
  environment.is_real = prepared.plan.is_real;
  auto injected = PhaseFaults::read(environment.model(), faults::kCreate, prepared.plan.name, environment.config.scenario);
  if (!injected) return injected.error();
  CreateCall call(environment, link, std::move(prepared.plan), progress, std::move(*injected), prepared.findings);
  const Status made = carry_out(call, link, attempt);
  if (!made) return made;
  call.store_end_time();
  call.start_late_nodes();
  return made;
}

// Returns the id of the cluster.
Result<std::string> create_prepared(const Environment& environment, WaitingLink& link, Prepared prepared, const Progress& progress) {
  model::Attempt attempt;
  try {
    std::optional<Status> made;
    if (can_create_at_once(environment, link, prepared, progress)) made = create_at_once(environment, prepared, attempt);
    if (!made.has_value()) made = create_in_steps(environment, link, std::move(prepared), progress, attempt);
    if (made->error() != Error::None) return made->error();
  } catch (...) {   // memory was short, perhaps after the last commit: nobody will be told of this cluster
    (void)model::undo_create(environment.model(), attempt.id, attempt.cluster_id);
    throw;
  }
  return std::move(attempt.cluster_id);
}

}  // namespace

Result<std::string> create_cluster(const Environment& environment, WaitingLink& link, const CreateRequest& request,
                                   const Progress& progress) {
  auto prepared = prepare(environment, request);
  if (!prepared) return prepared.error();
  // Made now, because nothing may throw once the cluster exists.
  const std::string success = "cluster " + prepared->plan.name + " was created with " + std::to_string(request.nodes.size()) + " nodes";

  Environment of_caller = environment;
  if (request.administers) of_caller.is_administrator = request.administers(prepared->plan.domain);
  if (!of_caller.is_administrator && request.nodes.empty())   // with nodes, their validation fails
    return cause::tell(Error::AccessDenied, "The account of CLUSAPI_ACCOUNT is not an administrator. Add the group Administrators to it.");

  auto cluster_id = create_prepared(of_caller, link, std::move(*prepared), progress);

  if (cluster_id) log::info(success);
  else note_nodes_asked_for(environment.config.scenario, environment.store, request.nodes);
  return cluster_id;
}

Status take_back(const Environment& environment, const std::string& cluster_id) {
  const std::string attempt_id = make_guid(environment.clock, environment.random);
  const Status condemned = model::condemn(environment.model(), cluster_id, attempt_id);
  return condemned ? model::forget_condemned(environment.model(), cluster_id, attempt_id) : condemned;
}

}  // namespace clus::setup

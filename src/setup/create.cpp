#include "setup/create.hpp"

#include <algorithm>
#include <utility>

#include "base/cause.hpp"
#include "base/error_names.hpp"
#include "base/log.hpp"
#include "model/cluster/members.hpp"
#include "model/keys.hpp"
#include "model/state/computers/directory.hpp"
#include "setup/core_resources.hpp"
#include "setup/embedded_link.hpp"
#include "setup/prepare.hpp"
#include "setup/scenario_names.hpp"
#include "store/memory/memory_owners.hpp"

namespace clus::setup {
namespace {

using membership::Change;
using membership::Committed;

// Returns when the cluster counts as created, if the call completes now.
Millis creation_time(const Environment& environment, const model::Plan& plan) { return environment.clock.now() - plan.age_ms; }

model::Plan with_ids(model::Plan plan, const Environment& environment, const std::string& attempt_id) {
  if (!plan.is_of_described) {
    for (const config::Disk& disk : environment.config.disks) plan.disks.push_back({disk.signature, disk.guid});
    plan.release = environment.config.release;
  }
  model::complete_plan(plan, environment.clock, environment.random);
  plan.created_ms = creation_time(environment, plan);
  plan.attempt_id = attempt_id;
  plan.of_machines = environment.of_machines;
  return plan;
}

membership::FormRequest form_request(const model::Plan& plan, const config::Config& config, const PhaseFaults& injected,
                                     const Findings& findings) {
  membership::FormRequest request;
  request.weights.assign(plan.nodes.size(), 1);
  request.addresses = static_cast<std::uint32_t>(plan.addresses.size());
  request.network_name = plan.name_resource != model::NameResource::None;
  request.creates_account = model::gets_account(plan) && !findings.has_account;
  request.retries = config.timeouts.retries;
  request.checked = injected.phases();
  if (plan.is_real) request.checked.insert({Phase::CreateIPAddressResources, Phase::CreateNetworkName});
  for (const auto& [place, defect] : findings.refusals) {
    request.checked.insert(place.first);
    if (place.first == Phase::CreateIPAddressResources) request.refused_addresses.insert(place.second);
  }
  return request;
}

}  // namespace

CreateCall::CreateCall(const Environment& environment, NodeLink& link, model::Plan plan, Progress progress, PhaseFaults injected,
                       const Findings& findings)
    : Call(environment, link, std::move(progress), std::move(injected)),
      plan_(with_ids(std::move(plan), environment, attempt_id_)),
      refusals_(findings.refusals),
      machine_(form_request(plan_, environment.config, faults_, findings)) {
  if (real_) real_->follow_creation(plan_, machine_);
}

const model::Defect* CreateCall::refusal_at(Phase phase, membership::NodeIndex object) const {
  const auto found = refusals_.find({phase, object});
  return found == refusals_.end() ? nullptr : &found->second;
}

// Condemn and Undo are the rollback, and Condemn is needed only after Complete. model/cluster/attempt.hpp says what each writes.
Committed CreateCall::commit(const membership::Commit& commit) {
  const auto model = environment_.model();
  switch (commit.change) {
    case Change::Reserve: {
      auto taken = model::reserve(model, plan_);
      if (taken) {
        taken_ = std::move(taken->refused);
        plan_.given = std::move(taken->given);
      }
      return {commit.change, taken.error()};
    }
    case Change::Form: return {commit.change, model::form(model, plan_, planned(commit)).error()};
    case Change::Complete: return complete(commit);
    case Change::Condemn: return {commit.change, model::condemn(model, plan_.cluster_id, plan_.attempt_id).error()};
    case Change::Undo: return {commit.change, model::undo_create(model, plan_.attempt_id, plan_.cluster_id, consumed_).error()};
    default: return {commit.change, Error::InternalError};
  }
}

// A node that belongs elsewhere is refused whether or not it can be reached to say so.
std::optional<Error> CreateCall::known_answer(const membership::AskNode& ask) const {
  if (ask.step == Phase::ValidateNodeState && !environment_.is_administrator) return Error::AccessDenied;
  const bool is_of_address = ask.step == Phase::CreateIPAddressResources;
  if (const auto* refusal = refusal_at(ask.step, is_of_address ? machine_.address_in_hand() : ask.node)) return refusal->status;
  if (ask.step != Phase::ValidateNodeState || !taken_.contains(ask.node)) return std::nullopt;
  return Error::NodeAlreadyMember;
}

Committed CreateCall::complete(const membership::Commit& commit) {
  plan_.created_ms = creation_time(environment_, plan_);
  auto statuses = complete_with_core_resources(environment_, faults_, plan_, planned(commit), consumed_);
  if (!statuses) return {commit.change, statuses.error()};
  return {commit.change, Error::None, std::move(*statuses)};
}

// A member that is not up gets the time at which it joins by itself, or tries to.
std::vector<model::PlannedMember> CreateCall::planned(const membership::Commit& commit) const {
  const Millis now_ms = environment_.clock.now(), rejoin_ms = environment_.config.timeouts.rejoin_ms;
  std::vector<model::PlannedMember> members;
  for (const auto& [node, state] : commit.members) {
    Millis due_ms = 0;
    if (state == NodeState::Joining) due_ms = now_ms + faults_.time_to_join(plan_.nodes[node], machine_.step_of(node), now_ms, rejoin_ms);
    else if (state == NodeState::Down) due_ms = now_ms + rejoin_ms;
    members.push_back({node, state, due_ms, rejoin_ms});
  }
  return members;
}

std::string CreateCall::object_of(const membership::Report& report) const {
  switch (report.phase) {
    case Phase::CreateGroups:
    case Phase::ClusterGroupOnline:
      return model::kCoreGroup;
    case Phase::CreateIPAddressResources:
      return model::address_resource_name(plan_, report.node);
    case Phase::CreateNetworkName:
      return model::kNameResource;
    default:
      return report.node == membership::kNoNode ? plan_.name : plan_.nodes[report.node];
  }
}

std::string CreateCall::why(Error status) const {
  const bool is_by_fault = failures_.is_injected(status);
  if (is_by_fault && failures_.last_with(status)->node.empty()) return failures_.cause_of(status);
  if (status == Error::AccessDenied && !environment_.is_administrator) return failures_.cause_of(status);
  for (const auto& [place, defect] : refusals_)
    if (defect.status == status && !is_by_fault) return defect.with_remedy();
  if (status == Error::ClusterNameExists && !is_by_fault)
    return "A cluster named " + plan_.name + " already exists, or is being created. Choose another name, or destroy that cluster." +
           (environment_.config.engine == config::Engine::Embedded
                ? " To remove all clusters, close their programs and delete cluster.db* in the state folder " + environment_.config.state_dir + "."
                : "");
  if (status == Error::Timeout && !is_by_fault)
    return "No majority of the " + std::to_string(plan_.nodes.size()) + " nodes joined in time. timeouts.create_ms allows " +
           std::to_string(environment_.config.timeouts.create_ms) + " ms." + faults_.hint_at_delays();
  const std::string node = failures_.cause_of(status);
  return !node.empty() && plan_.nodes.size() > 1 && !machine_.was_refused() ? node + " The other nodes are not a majority." : node;
}

std::string CreateCall::why_fatal(const membership::Report& report) const {
  if (const auto* refusal = refusal_at(report.phase, report.node); refusal && refusal->status == report.status) return refusal->why;
  const bool is_own_answer = report.node != membership::kNoNode && report.status != Error::Timeout;
  const std::string told = is_own_answer ? failures_.cause_of(report.status) : why(report.status);
  return told.empty() ? describe_phase(report.phase, report.status) : told;
}

void CreateCall::explain() const {
  if (const std::string told = why(status()); !told.empty()) (void)cause::tell(status(), told);
}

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
// tried, because the index of addresses has to be made first, or because there are faults: their uses outlast a
// create that fails.
std::optional<Status> create_at_once(const Environment& environment, const model::Plan& plan, model::Attempt& attempt) {
  const auto unseen = store::make_memory_owners();
  bool tried = false;
  const Status made = model::run(environment.model(), {std::string(model::keys::kSeq)}, [&](model::Transaction& tx) -> Status {
    tried = has_address_index(tx) && PhaseFaults::has_none_for_create(tx, plan.name);
    if (!tried) return {};
    const Environment inside{environment.store, *unseen, environment.random, environment.clock, environment.config,
                             environment.simulation, &tx, environment.of_machines};
    const auto link = make_embedded_link();
    CreateCall call(inside, *link, plan, {});
    return carry_out(call, *link, attempt);
  }, {{model::keys::faults_of_create(plan.name)}, {}});
  if (made.error() == Error::OutcomeUnknown) (void)model::undo_create(environment.model(), attempt.id, attempt.cluster_id);
  if (made && !tried) return std::nullopt;
  return made;
}

// The wait before AddClusterNode counts from the end of the call. The last commit has stored its own time, but phases
// and callbacks follow it. They cost another commit only if they were slow.
void store_end_of_call(const Environment& environment, const model::Plan& plan) {
  constexpr Millis kNegligible_ms = 100;
  const Millis created_ms = creation_time(environment, plan);
  if (created_ms - plan.created_ms < kNegligible_ms) return;
  if (const Status stored = model::set_creation_time(environment.model(), plan.cluster_id, created_ms); !stored)
    log::warning("the creation time of cluster " + plan.name + " could not be updated: " + error_in_words(stored.error()));
}

Status create_in_steps(Environment environment, WaitingLink& link, Prepared prepared, const Progress& progress, model::Attempt& attempt) {
  environment.is_real = prepared.plan.is_real;
  auto injected = PhaseFaults::read(environment.model(), faults::kCreate, prepared.plan.name, environment.config.scenario);
  if (!injected) return injected.error();
  CreateCall call(environment, link, std::move(prepared.plan), progress, std::move(*injected), prepared.findings);
  const Status made = carry_out(call, link, attempt);
  if (made) store_end_of_call(environment, call.plan());
  return made;
}

// Returns the id of the cluster.
Result<std::string> create_prepared(const Environment& environment, WaitingLink& link, Prepared prepared, const Progress& progress) {
  model::Attempt attempt;
  try {
    std::optional<Status> made;
    if (can_create_at_once(environment, link, prepared, progress)) made = create_at_once(environment, prepared.plan, attempt);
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

  auto cluster_id = create_prepared(environment, link, std::move(*prepared), progress);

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

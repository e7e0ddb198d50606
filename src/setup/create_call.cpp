#include "setup/create_call.hpp"

#include <utility>

#include "base/cause.hpp"
#include "base/error_names.hpp"
#include "base/log.hpp"
#include "model/cluster/members.hpp"
#include "model/state/computers/directory.hpp"
#include "setup/core_resources.hpp"
#include "setup/late_nodes.hpp"
#include "setup/scenario.hpp"

namespace clus::setup {
namespace {

using membership::Change;
using membership::Committed;

// Returns the creation time to store: now, or earlier if the cluster is backdated to allow AddClusterNode at once.
Millis creation_time(const Environment& environment, const model::Plan& plan) {
  return environment.clock.now() - plan.age_ms;
}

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

CreateCall::CreateCall(const Environment& environment, NodeLink& link, model::Plan plan, Progress progress,
                       PhaseFaults injected, const Findings& findings)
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

// Returns the error for a setup step that is known to fail without contacting the node. For example, a node of another
// cluster is rejected even if it is unreachable.
std::optional<Error> CreateCall::known_answer(const membership::AskNode& ask) const {
  if (ask.step == Phase::ValidateNodeState && !environment_.is_administrator) return Error::AccessDenied;
  const bool is_of_address = ask.step == Phase::CreateIPAddressResources;
  if (const auto* refusal = refusal_at(ask.step, is_of_address ? machine_.address_in_hand() : ask.node))
    return refusal->status;
  if (ask.step != Phase::ValidateNodeState || !taken_.contains(ask.node)) return std::nullopt;
  return Error::NodeAlreadyMember;
}

// Writes one step of the cluster's creation or rollback to the store, as the state machine requests. The steps are
// described in model/cluster/attempt.hpp.
Committed CreateCall::commit(const membership::Commit& commit) {
  const auto model = environment_.model();
  switch (commit.change) {
    case Change::Reserve: {
      auto taken = model::reserve(model, plan_);
      if (taken) {
        is_reserved_ = true;
        taken_ = std::move(taken->refused);
        for (const auto& [node, defect] : taken->unusable)
          refusals_.insert({{Phase::ValidateNodeState, static_cast<membership::NodeIndex>(node)}, defect});
        plan_.given = std::move(taken->given);
      }
      return {commit.change, taken.error()};
    }
    case Change::Form: {
      std::vector<model::PlannedMember> members = planned(commit);
      predict_late_nodes(environment_, faults_, plan_, members);
      return {commit.change, model::form(model, plan_, members).error()};
    }
    case Change::Complete:
      return complete(commit);
    case Change::Condemn:
      return {commit.change, model::condemn(model, plan_.cluster_id, plan_.attempt_id).error()};
    case Change::Undo:
      return {commit.change, model::undo_create(model, plan_.attempt_id, plan_.cluster_id, consumed_).error()};
    default:
      return {commit.change, Error::InternalError};
  }
}

Committed CreateCall::complete(const membership::Commit& commit) {
  plan_.created_ms = creation_time(environment_, plan_);
  std::vector<model::PlannedMember> members = planned(commit);
  has_late_nodes_ = hold_back_late_nodes(environment_, faults_, plan_, members);
  auto statuses = complete_with_core_resources(environment_, faults_, plan_, members, consumed_);
  if (!statuses) return {commit.change, statuses.error()};
  return {commit.change, Error::None, std::move(*statuses)};
}

void CreateCall::store_end_time() const {
  constexpr Millis kNegligible_ms = 100;
  const Millis created_ms = creation_time(environment_, plan_);
  // Skip the write if the stored creation time is still nearly right.
  if (created_ms - plan_.created_ms < kNegligible_ms) return;
  if (const Status stored = model::set_creation_time(environment_.model(), plan_.cluster_id, created_ms); !stored)
    log::warning("the creation time of cluster " + plan_.name +
                 " could not be updated: " + error_in_words(stored.error()));
}

void CreateCall::start_late_nodes() const {
  if (!has_late_nodes_) return;
  if (const Status started = model::start_late_nodes(environment_.model(), plan_.cluster_id); !started)
    log::warning("the late nodes of cluster " + plan_.name +
                 " will come up later than their fault says: " + error_in_words(started.error()));
}

// Returns the node states to store with a commit, with the time at which each node that is not up joins or retries.
std::vector<model::PlannedMember> CreateCall::planned(const membership::Commit& commit) const {
  const Millis now_ms = environment_.clock.now(), rejoin_ms = environment_.config.timeouts.rejoin_ms;
  std::vector<model::PlannedMember> members;
  for (const auto& [node, state] : commit.members) {
    Millis due_ms = 0;
    if (state == NodeState::Joining)
      due_ms = now_ms + faults_.time_to_join(plan_.nodes[node], machine_.step_of(node), now_ms, rejoin_ms);
    else if (state == NodeState::Down)
      due_ms = now_ms + rejoin_ms;
    const bool fails_to_join =
        state != NodeState::Up && rejoin(environment_.config.scenario, plan_.nodes[node]) != Error::None;
    members.push_back({node, state, due_ms, rejoin_ms, 0, fails_to_join});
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
  const bool is_injected = failures_.is_injected(status);
  if (is_injected && failures_.last_with(status)->node.empty()) return failures_.cause_of(status);
  if (status == Error::AccessDenied && !environment_.is_administrator) return failures_.cause_of(status);
  for (const auto& [place, defect] : refusals_)
    if (defect.status == status && !is_injected) return defect.with_remedy();
  if (status == Error::ClusterNameExists && !is_injected)
    return "A cluster named " + plan_.name +
           " already exists, or is being created. Choose another name, or destroy that cluster." +
           (environment_.config.engine == config::Engine::Embedded
                ? " To remove all clusters, close their programs and delete cluster.db* in the state folder " +
                      environment_.config.state_dir + "."
                : "");
  if (status == Error::Timeout && !is_injected && !is_reserved_)
    return "The phase Initialize left the nodes no time to join. timeouts.create_ms allows " +
           std::to_string(environment_.config.timeouts.create_ms) + " ms." + faults_.hint_at_timeout();
  if (status == Error::Timeout && !is_injected)
    return "No majority of the " + std::to_string(plan_.nodes.size()) +
           " nodes joined in time. timeouts.create_ms allows " +
           std::to_string(environment_.config.timeouts.create_ms) + " ms." + faults_.hint_at_timeout();
  if (std::string told = why_commit_failed(status); !told.empty()) return told;
  const std::string node = failures_.cause_of(status);
  return !node.empty() && plan_.nodes.size() > 1 && !machine_.was_refused()
             ? node + " The other nodes are not a majority."
             : node;
}

std::string CreateCall::why_fatal(const membership::Report& report) const {
  if (const auto* refusal = refusal_at(report.phase, report.node); refusal && refusal->status == report.status)
    return refusal->why;
  const bool is_own_answer = report.node != membership::kNoNode && report.status != Error::Timeout;
  const std::string text = is_own_answer ? failures_.cause_of(report.status) : why(report.status);
  return text.empty() ? describe_phase(report.phase, report.status) : text;
}

void CreateCall::explain() const {
  if (const std::string text = why(status()); !text.empty()) (void)cause::tell(status(), text);
}

}  // namespace clus::setup

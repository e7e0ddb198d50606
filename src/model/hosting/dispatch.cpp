#include "model/hosting/dispatch.hpp"

#include <utility>

#include "model/hosting/runners/dll.hpp"
#include "model/state/resources/dll_rows.hpp"

namespace clus::model {

Runner& Dispatch::runner_of(const RunnerState& runner_state) {
  auto& runner = runners_[runner_state.runner];
  if (!runner && runner_state.runner == kDllRunner) runner = make_dll_runner(tx_, cluster_id_, runner_of({}));
  if (!runner) runner = make_runner(runner_state.runner, tx_, cluster_id_);
  return *runner;
}

Job Dispatch::job_of(const failover::Group& group, const failover::Resource& resource, const failover::Node& node) {
  return {group, resource, node, simulations_[group.id], world_.now_ms};
}

RunnerState Dispatch::errand_of(const std::string& resource_id) const {
  const auto found = runner_states_.find(resource_id);
  return found == runner_states_.end() ? RunnerState{} : found->second;
}

void Dispatch::load(const std::string& resource_id, RunnerState runner_state) {
  if (runner_state == RunnerState{})
    runner_states_.erase(resource_id);
  else
    runner_states_[resource_id] = std::move(runner_state);
}

void Dispatch::simulate(const std::string& group_id, faults::Simulation simulation) {
  simulations_[group_id] = std::move(simulation);
}

void Dispatch::set_pledge(const std::string& resource_id, Pledge pledge) {
  RunnerState& runner_state = runner_states_[resource_id];
  in_rows_.try_emplace(resource_id, runner_state);
  runner_state.pledge = std::move(pledge);
  runner_state.is_adopted = false;
}

bool Dispatch::take_change(const std::string& resource_id) {
  const auto in_row = in_rows_.extract(resource_id);
  return in_row && in_row.mapped() != errand_of(resource_id);
}

void Dispatch::deliver(const std::string& resource_id, failover::Report report) {
  runner_states_[resource_id].pledge = {world_.now_ms, std::move(report)};
}

void Dispatch::finish(const failover::Group& group, const failover::Resource& resource) {
  const failover::Node* const node = world_.find(group.place.owner());
  if (node == nullptr) return;
  Job job = job_of(group, resource, *node);
  job.meets_faults = false;
  if (auto report = runner_of({}).take(job).report) deliver(resource.id, *std::move(report));
}

void Dispatch::send(const failover::Group& group, const failover::Resource& resource) {
  const failover::Node* const node = world_.find(resource.order.node);
  // Pass the operation to the resource's executor, unless the node is down: a command can arrive before advance()
  // handles the loss.
  Pledge pledge = node && node->up ? runner_of(errand_of(resource.id)).take(job_of(group, resource, *node)) : Pledge{};
  if (pledge.report && pledge.at_ms <= world_.now_ms && !runner_states_.contains(resource.id)) {
    at_once_ = {&resource, std::move(pledge.report)};
    return;
  }
  set_pledge(resource.id, pledge.at_ms > resource.order.deadline_ms ? Pledge{} : std::move(pledge));
}

std::optional<failover::Report> Dispatch::receive(const failover::Group& group, const failover::Resource& resource) {
  if (at_once_.first == &resource) return std::exchange(at_once_, {}).second;
  const RunnerState runner_state = errand_of(resource.id);
  const failover::Node* const node = world_.find(group.place.owner());
  Pledge pledge = runner_state.pledge;
  if (!node || (!resource.order.is_open() && resource.state != ResourceState::Online)) {
    pledge = {};
  } else if (!resource.order.is_open()) {
    pledge = runner_of(runner_state).watch(job_of(group, resource, *node), pledge);
  } else if (runner_state.is_adopted) {  // the row has a pending state without an order: keep its due time
    pledge = runner_of(runner_state).take(job_of(group, resource, *node));
    if (pledge.report) pledge.at_ms = resource.order.deadline_ms;
  } else if (!pledge.report && pledge.at_ms <= world_.now_ms) {  // an injected delay has ended, so the DLL may run it
    pledge = {};
  }
  std::optional<failover::Report> arrived;
  if (pledge.report && pledge.at_ms <= world_.now_ms) arrived = std::exchange(pledge, {}).report;
  if (runner_state.is_adopted || pledge != runner_state.pledge) set_pledge(resource.id, std::move(pledge));
  return arrived;
}

bool Dispatch::arbitrate(const failover::Group& group, const failover::Resource& witness, const failover::Node& node) {
  return runner_of(errand_of(witness.id)).arbitrate(job_of(group, witness, node));
}

failover::Report Dispatch::migrate(const failover::Group& group, const failover::Resource& resource,
                                   const failover::Node& to) {
  return runner_of(errand_of(resource.id)).migrate(job_of(group, resource, to));
}

std::int64_t Dispatch::next_due(const failover::Group& group) const {
  std::int64_t next_ms = group.due_ms;
  for (const failover::Resource& resource : group.resources) {
    const auto found = runner_states_.find(resource.id);
    const std::int64_t at_ms = found == runner_states_.end() ? 0 : found->second.pledge.at_ms;
    if (at_ms != 0 && (next_ms == 0 || at_ms < next_ms)) next_ms = at_ms;
  }
  return next_ms;
}

}  // namespace clus::model

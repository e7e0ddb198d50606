#include "sim/referee.hpp"

#include <algorithm>

#include "base/contains.hpp"

namespace clus::sim {
namespace {

bool is_between_states(const failover::Resource& resource) {
  return resource.state == ResourceState::OnlinePending || resource.state == ResourceState::OfflinePending;
}

bool may_run_by_its_row(const failover::Resource& resource) {
  return resource.state == ResourceState::Online || resource.order.is_open() || resource.is_stuck;
}

bool pledges_success(const model::Pledge& pledge) { return pledge.report && pledge.report->status == Error::None; }

}  // namespace

void Referee::expect(bool holds, const std::string& id, const char* otherwise) {
  if (!holds) world_.check(false, id + ' ' + otherwise);
}

const Blueprint& Referee::blueprint_of(const std::string& id) const {
  static const Blueprint kOfCoreResource;
  const auto found = blueprints_.find(id);
  return found == blueprints_.end() ? kOfCoreResource : found->second;
}

bool Referee::is_online(const std::string& id) const {
  const ResourceRow* const row = rows_.find(id);
  return row && row->resource.state == ResourceState::Online;
}

bool Referee::is_served(const std::string& id) const {
  return std::ranges::all_of(blueprint_of(id).needs, [&](const auto& part) {
    return std::ranges::any_of(part, [&](const std::string& provider) { return is_online(provider); });
  });
}

bool Referee::is_late(const std::string& id, const failover::Report& report) const {
  const ResourceRow* const row = rows_.find(id);
  if (!row || row->is_simulated() || row->resource.order.number != report.order) return true;
  return !row->resource.order.is_open() && !(is_online(id) && report.status != Error::None);
}

void Referee::note_fault(const faults::Fault& fault) {
  if (fault.times == faults::kAlways && fault.has_outcome()) lasting_faults_.push_back(fault);
}

// ---- the rows ----

void Referee::check_change(const RowChange& change) {
  check_is_known(change.id);
  const ResourceRow* const row = rows_.find(change.id);
  if (!row) return;
  expect(!is_between_states(row->resource) || !row->runner_state.is_adopted, change.id, "is pending without an order");
  const bool was_online = change.before.state == ResourceState::Online;
  if (is_online(change.id) && (!was_online || change.before.order != row->resource.order)) check_online(change, *row);
  if (rows_.newly_ordered(change)) check_order(change.id, *row);
}

void Referee::check_is_known(const std::string& id) {
  const ResourceRow* const row = rows_.find(id);
  if (row && may_run_by_its_row(row->resource)) return;
  for (failover::NodeNumber node = 1; node <= runners_.count(); ++node)
    expect(!runners_.process(id, node).is_there(), id, "runs, and counts as ended");
}

void Referee::check_online(const RowChange& change, const ResourceRow& row) {
  const std::uint32_t order = row.resource.order.number;
  const model::Pledge& pledge = change.pledged_before;
  const bool has_started =
      row.is_simulated()
          ? pledges_success(pledge) && pledge.report->order == order && pledge.at_ms <= world_.clock.now()
          : runners_.process(change.id, rows_.place_of(row).owner()).started_by == order;
  expect(has_started, change.id, "is online, and its start has not succeeded");
}

void Referee::check_order(const std::string& id, const ResourceRow& row) {
  const failover::Order& order = row.resource.order;
  expect(order.node == rows_.place_of(row).owner(), id, "has an order for a node that does not own it");
  if (order.task == failover::Task::Start) expect(is_served(id), id, "is to start before what it needs");
  if (order.task == failover::Task::Stop) check_stop(id);
  if (!row.is_simulated()) return;
  if (order.task == failover::Task::Start) check_is_alone(id, order.node);
  if (order.task != failover::Task::Terminate) check_pledge(id, row);
}

// A terminate that hangs is ended by force, and so succeeds. No start or stop does.
void Referee::check_pledge(const std::string& id, const ResourceRow& row) {
  const failover::Order& order = row.resource.order;
  const faults::Step step = order.task == failover::Task::Start ? faults::Step::Start : faults::Step::Stop;
  for (const faults::Fault& fault : lasting_faults_) {
    const bool is_about_it = fault.name == id || fault.name == blueprint_of(id).type;
    if (is_about_it && fault.step == step && fault.is_on("N" + std::to_string(order.node)))
      expect(!pledges_success(row.runner_state.pledge), id, "escapes a fault");
  }
}

void Referee::check_stop(const std::string& provider) {
  for (const auto& [id, blueprint] : blueprints_) {
    const ResourceRow* const row = rows_.find(id);
    if (!row || !may_run_by_its_row(row->resource)) continue;
    for (const auto& part : blueprint.needs)
      expect(!contains(part, provider) || std::ranges::any_of(part, [&](const auto& each) { return is_online(each); }),
             provider, "is to stop before what needs it");
  }
}

// ---- the truth ----

void Referee::check_work(const std::string& id, failover::NodeNumber node) {
  if (!runners_.process(id, node).is_there()) return;
  check_is_known(id);
  check_is_alone(id, node);
  check_providers(node);
}

void Referee::check_is_alone(const std::string& id, failover::NodeNumber node) {
  const std::string& group_id = rows_.find(id)->group_id;
  for (const auto& [member, row] : rows_.resources()) {
    if (row.group_id != group_id) continue;
    for (failover::NodeNumber other = 1; other <= runners_.count(); ++other)
      expect(other == node || !runners_.process(member, other).is_there(), id,
             member == id ? "runs on two nodes" : "is in a group that runs on two nodes");
    const bool is_elsewhere =
        row.is_simulated() && may_run_by_its_row(row.resource) && rows_.place_of(row).owner() != node;
    expect(!is_elsewhere, id, "is in a group that is simulated on another node");
  }
}

// Nobody can keep a provider from breaking, and a terminate waits for nothing.
void Referee::check_providers(failover::NodeNumber node) {
  const auto is_not_withheld = [&](const std::string& provider) {
    const Process& it = runners_.process(provider, node);
    return rows_.find(provider)->is_simulated() || it.life == Process::Life::Running ||
           it.life == Process::Life::Broken || it.is_ended_by_force;
  };
  for (const auto& [id, blueprint] : blueprints_) {
    if (!runners_.process(id, node).is_there()) continue;
    for (const auto& part : blueprint.needs)
      expect(std::ranges::any_of(part, is_not_withheld), id, "runs without what it needs");
  }
}

// ---- nothing waits for ever ----

void Referee::check_waits() {
  for (const auto& [id, row] : rows_.resources()) {
    const failover::Order& order = row.resource.order;
    const Millis due_ms = rows_.groups().at(row.group_id).due_ms;
    if (!order.is_open()) continue;
    expect(order.deadline_ms > world_.clock.now(), id, "is pending after its deadline");
    expect(due_ms != 0 && due_ms <= order.deadline_ms, id, "has a deadline at which nobody will look");
  }
  for (const auto& [id, group] : rows_.groups()) {
    const auto keeps_it_waiting = [&group_id = id](const auto& entry) {
      return entry.second.group_id == group_id && entry.second.resource.order.is_open();
    };
    if (group.place.is_moving() && rows_.is_up(group.place.owner()))
      expect(std::ranges::any_of(rows_.resources(), keeps_it_waiting), id, "is moving, and waits for no report");
  }
}

void Referee::check_rest() {
  for (const auto& [id, group] : rows_.groups()) expect(!group.place.is_moving(), id, "is moving for ever");
  for (const auto& [id, row] : rows_.resources()) check_rest(id, row);
}

void Referee::check_rest(const std::string& id, const ResourceRow& row) {
  const failover::Resource& resource = row.resource;
  expect(!resource.order.is_open(), id, "is pending for ever");
  expect(!resource.is_stuck, id, "is stuck for ever");
  if (is_online(id)) {
    const Process& it = runners_.process(id, rows_.place_of(row).owner());
    expect(row.is_simulated() || it.life == Process::Life::Running, id, "is online, and does not run");
    expect(resource.wanted, id, "is not wanted, and runs");
    return expect(is_served(id), id, "is online without what it needs");
  }
  const bool is_given_up = resource.state == ResourceState::Failed && !blueprint_of(id).is_restarted;
  expect(!resource.wanted || !is_served(id) || is_given_up, id, "could run, and does not");
}

}  // namespace clus::sim

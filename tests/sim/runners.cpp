#include "sim/runners.hpp"

#include <limits>
#include <utility>

namespace clus::sim {
namespace {

using failover::Task;
using Life = Process::Life;

constexpr std::int64_t kPromptTicks = 12, kLateTicks = 700;  // at most; a late one may miss two deadlines

// A third of the worlds is free of each trouble.
unsigned rate_of_trouble(SeededRandom& random, unsigned most_percent) {
  return random.chance(33) ? 0 : static_cast<unsigned>(random.between(1, most_percent));
}

}  // namespace

Runners::Runners(World& world, std::size_t nodes, Hooks hooks)
    : world_(world),
      hooks_(std::move(hooks)),
      machines_(nodes),
      late_percent_(rate_of_trouble(world.random, 20)),
      lost_percent_(rate_of_trouble(world.random, 20)),
      doubled_percent_(rate_of_trouble(world.random, 40)),
      failing_percent_(rate_of_trouble(world.random, 40)),
      hanging_percent_(rate_of_trouble(world.random, 15)) {}

const Process& Runners::process(const std::string& resource_id, failover::NodeNumber node) const {
  static const Process kNone;
  const auto& processes = machines_.at(node - 1).processes;
  const auto found = processes.find(resource_id);
  return found == processes.end() ? kNone : found->second;
}

// ---- what happens to a runner ----

void Runners::set_up(failover::NodeNumber node, bool is_up) {
  Machine& it = machine(node);
  if (std::exchange(it.is_up, is_up) == is_up) return;
  if (is_up) return wake(node);
  ++it.losses;
  it.processes.clear();
}

// No order that is still on its way has a higher number.
void Runners::drop(const std::string& resource_id) {
  for (Machine& each : machines_) each.processes[resource_id] = {.order = {std::numeric_limits<std::uint32_t>::max()}};
}

void Runners::wake(failover::NodeNumber node) {
  if (machine(node).is_up && !world_.random.chance(lost_percent_)) later(node, [this, node] { read(node); });
}

void Runners::crash() {
  std::vector<std::pair<const std::string, Process>*> running;
  for (Machine& each : machines_)
    for (auto& entry : each.processes)
      if (entry.second.life == Life::Running) running.push_back(&entry);
  if (running.empty()) return;
  auto& [id, victim] = *running[world_.random.below(running.size())];
  if (world_.tracing()) world_.trace(id + " crashes");
  victim.life = Life::Broken;
  send(id, {victim.started_by, Error::GenFailure});
}

void Runners::calm_down() {
  late_percent_ = lost_percent_ = doubled_percent_ = failing_percent_ = hanging_percent_ = 0;
  for (const Machine& each : machines_)
    for (const auto& [id, it] : each.processes)
      if (it.life == Life::Broken && it.started_by == it.order.number) send(id, {it.started_by, Error::GenFailure});
}

// ---- its work ----

Millis Runners::delay() {
  return kTick_ms * world_.random.between(0, world_.random.chance(late_percent_) ? kLateTicks : kPromptTicks);
}

void Runners::later(failover::NodeNumber node, std::function<void()> work) {
  world_.at(delay(), [this, node, losses = machine(node).losses, work = std::move(work)] {
    if (machine(node).losses == losses) work();
  });
}

// An order may be overtaken between the time when it is read and the time when the runner gets to it.
void Runners::read(failover::NodeNumber node) {
  for (const OpenOrder& open : hooks_.read_orders())
    if (open.order.node == node && open.order.number > process(open.resource_id, node).order.number)
      later(node, [this, open] { begin(open); });
}

void Runners::begin(const OpenOrder& open) {
  const failover::Order& order = open.order;
  Process& it = machine(order.node).processes[open.resource_id];
  if (order.number <= it.order.number) return;
  if (world_.tracing())
    world_.trace(open.resource_id + ": node " + std::to_string(order.node) + " begins order " +
                 std::to_string(order.number));
  it.order = order;
  if (order.task == Task::Start) {
    it.life = Life::Starting;
  } else if (order.task == Task::Terminate) {
    it.is_ended_by_force = true;
    if (it.is_there()) it.life = Life::Broken;
  } else if (it.is_there()) {
    it.life = Life::Stopping;
  }
  hooks_.has_begun(open.resource_id, order.node);
  if (!world_.random.chance(hanging_percent_)) later(order.node, [this, open] { finish(open); });
}

void Runners::finish(const OpenOrder& open) {
  const failover::Order& order = open.order;
  Process& it = machine(order.node).processes[open.resource_id];
  if (it.order.number != order.number) return;
  const bool fails = world_.random.chance(failing_percent_);
  if (fails) {
    if (it.is_there()) it.life = Life::Broken;
  } else if (order.task == Task::Start) {
    it = {Life::Running, order, order.number};
  } else {
    it.life = Life::Gone;
  }
  send(open.resource_id, {order.number, fails ? Error::GenFailure : Error::None});
}

void Runners::send(const std::string& resource_id, const failover::Report& report) {
  const auto deliver = [this, resource_id, report] { hooks_.deliver(resource_id, report); };
  if (!world_.random.chance(lost_percent_)) world_.at(delay(), deliver);
  if (world_.random.chance(doubled_percent_)) world_.at(kTick_ms * world_.random.between(0, kLateTicks), deliver);
}

}  // namespace clus::sim

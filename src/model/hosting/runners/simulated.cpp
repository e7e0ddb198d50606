// Executes the operations of simulated resources, without a process. Each result is decided when the operation is
// issued, from the injected faults, the group's simulation settings, and the free addresses.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "failover/subnets.hpp"
#include "model/ground/keys.hpp"
#include "model/hosting/runners/runner.hpp"
#include "model/state/addresses/address_index.hpp"
#include "model/state/addresses/address_resources.hpp"
#include "model/state/computers/computer.hpp"
#include "model/state/faults/fault_history.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/poll_intervals.hpp"
#include "model/state/resources/start_rules.hpp"
#include "model/state/resources/virtual_disks.hpp"

namespace clus::model {
namespace {

using faults::Effect;
using faults::Fault;
using faults::Step;

bool concerns(const Fault& fault, const Job& job, Step step) {
  if (fault.step != step || !fault.is_on(job.node.name)) return false;
  const bool predates_resource = fault.kind == faults::Kind::Resource && fault.id.empty();
  return predates_resource ? same_name(fault.name, job.resource.name)
                           : fault.is_about(job.resource.id, job.resource.type);
}

// Adds to `before` the effect of the configured faults (the scenario) on this step. The scenario's default entry
// applies only to resources that have no entry of their own.
Effect effect_of_scenario(const Job& job, Step step, const Effect& before) {
  const std::vector<Fault>& scenario = job.simulation.scenario;
  if (scenario.empty()) return before;
  const auto is_own = [&](const Fault& fault) { return fault.id == job.resource.id; };
  const bool is_named = std::any_of(scenario.begin(), scenario.end(), is_own);
  const auto applies = [&](const Fault& fault) {
    return (is_named ? is_own(fault) : fault.id.empty()) && fault.step == step && fault.is_on(job.node.name);
  };
  return faults::effect_of(scenario, applies, before);
}

Pledge pledge_after(Millis delay_ms, const Job& job, Error status = Error::None, std::string why = {}) {
  return {job.now_ms + delay_ms, failover::Report{job.resource.order.number, status, std::move(why)}};
}

Pledge pledge_of(const Effect& effect, Millis usual_ms, const Job& job) {
  if (effect.hangs) return {};
  const std::string why = effect.has_outcome() ? faults::origin_of(effect) : std::string();
  return pledge_after(effect.delay_ms.value_or(usual_ms), job, effect.status, why);
}

// Returns whether the fault makes a call outlast DeadlockTimeout, after which Windows ends the resource's process.
bool is_deadlock(const Effect& effect, const Job& job) {
  return effect.hangs || effect.delay_ms.value_or(0) > Millis{job.resource.deadlock_limit_ms};
}

// Returns whether the IP address belongs to another subnet and is not needed on this node, so that it is stopped
// instead of failed.
bool is_on_standby(const Job& job) {
  if (job.resource.off_network.empty()) return false;
  const auto at = static_cast<std::size_t>(&job.resource - job.group.resources.data());
  return failover::on_standby(job.group, job.node.number)[at];
}

class SimulatedRunner final : public Runner {
 public:
  SimulatedRunner(Transaction& tx, const std::string& cluster_id)
      : tx_(tx), cluster_id_(cluster_id), faults_(tx, cluster_id), addresses_(tx, cluster_id) {}

  Pledge take(const Job& job) override {
    if (job.resource.order.task == failover::Task::Start) return start(job);
    if (job.resource.order.task == failover::Task::Stop)
      return pledge_of(meet(job, Step::Stop), job.simulation.stop_ms, job);
    const Effect effect = meet(job, Step::Terminate);
    return is_deadlock(effect, job) ? pledge_after(job.resource.deadlock_limit_ms, job) : pledge_of(effect, 0, job);
  }

  // Simulates health checks and network outages. Passing checks have no effect, so none is scheduled until a fault
  // applies.
  Pledge watch(const Job& job, const Pledge& pledge) override {
    if (is_address_type(job.resource.type) && !is_on_standby(job)) {
      Rejection outage = network_objection(job);
      if (outage.status != Error::None) return pledge_after(0, job, outage.status, std::move(outage.why));
    }
    if (faults_.all().empty()) return pledge.report ? pledge : Pledge{};
    if (pledge.report) return pledge;
    if (is_in_maintenance(job)) return {};
    if (std::string why = why_no_path(job); !why.empty())
      return pledge_after(0, job, failover::kDiskNotConnected, std::move(why));
    if ((pledge.at_ms != 0 && pledge.at_ms <= job.now_ms) || takes_instant_check(job)) {
      if (Pledge failure = check(job); failure.report) return failure;
    }
    if (!has_use_for_checks(job)) return {};
    const std::int64_t next_ms = job.now_ms + check_interval(job.resource);
    return {pledge.at_ms > job.now_ms ? std::min(pledge.at_ms, next_ms) : next_ms};
  }

  // Returns whether the witness could start on the job's node. Counts a hit of the injected faults only on failure;
  // otherwise the actual start does.
  bool arbitrate(const Job& job) override {
    if (refusal_of_start(job) || !why_no_disk(job).empty()) return false;
    const auto applies = [&](const Fault& fault) { return concerns(fault, job, Step::Start); };
    const Effect effect = effect_of_scenario(job, Step::Start, faults::effect_of(faults_.all(), applies));
    const bool is_late = effect.delay_ms.value_or(job.simulation.start_ms) > Millis{job.resource.pending_limit_ms};
    if (!effect.has_outcome() && !is_late) return true;
    faults_.meet(applies);
    return false;
  }

  // Returns the error with which an injected `migrate` or `start` fault fails a live migration to the job's node. Start
  // faults count because the resource starts on the target before it stops on the source.
  failover::Report migrate(const Job& job) override {
    for (const Step step : {Step::Migrate, Step::Start}) {
      const auto applies = [&](const Fault& fault) { return concerns(fault, job, step); };
      const Effect effect = effect_of_scenario(job, step, faults::effect_of(faults_.all(), applies));
      if (effect.status == Error::None) continue;
      faults_.meet(applies);
      return {0, effect.status, faults::origin_of(effect)};
    }
    return {};
  }

 private:
  // Returns whether a disk is in maintenance mode. A move ends the mode, so a stored mode is ignored while the store
  // still shows the previous owner.
  bool is_in_maintenance(const Job& job) {
    if (!same_name(job.resource.type, kDiskType)) return false;
    const Record row = tx_.read(keys::run_resource(cluster_id_, job.resource.id)).value_or(Record{});
    if (row.number(value::kVolumeMaintenance) != 0) return true;
    const Record group = tx_.read(keys::run_group(cluster_id_, job.group.id)).value_or(Record{});
    return group.number(value::kOwner) == job.node.number && maintenance_mode(tx_, cluster_id_, job.resource.id) != 0;
  }

  Effect meet(const Job& job, Step step) {
    if (!job.meets_faults) return {};
    return effect_of_scenario(job, step, faults_.meet([&](const Fault& fault) { return concerns(fault, job, step); }));
  }

  Rejection network_objection(const Job& job) {
    const Rejection absent = addresses_.other_subnet(job.resource.id, job.node.number, job.node.name);
    return absent.status != Error::None || faults_.all().empty() ? absent
                                                                 : addresses_.outage(job.resource.id, job.node.number);
  }

  std::string why_no_path(const Job& job) {
    const Fault* const fault = faults::fault_of_path(faults_.all(), job.resource.id, job.node.name);
    if (fault == nullptr || !same_name(job.resource.type, kDiskType)) return {};
    return "Node " + job.node.name + " has no path to the disk. " + faults::origin_of({.fault = fault->number});
  }

  std::string why_no_disk(const Job& job) {
    if (!same_name(job.resource.type, kDiskType)) return {};
    if (std::string why = why_no_path(job); !why.empty()) return why;
    return why_disk_is_missing(tx_, cluster_id_, job.resource.id, job.node.name);
  }

  std::optional<Violation> refusal_of_start(const Job& job) {
    const auto is_running = [&](const std::string& id) { return is_or_comes_online(job.group, {cluster_id_, {}, id}); };
    return violation_of_start(tx_, cluster_id_, job.resource.id, job.resource.type, is_running);
  }

  void advise_of_local_address(const std::string& resource_id) {
    const std::string text =
        tx_.read(keys::reg_parameters(cluster_id_, resource_id)).value_or(Record{}).text("Address");
    if (const auto ip = parse_ip(text); ip && ip->v6 && !is_global_v6(*ip))
      tx_.context().warnings.advise("the start of a resource", "The address " + text + " is not global.",
                                    "Use a global or unique local IPv6 address.");
  }

  Pledge start(const Job& job) {
    const std::string& id = job.resource.id;
    succeeding_.erase(id);
    if (const auto refused = refusal_of_start(job)) return pledge_after(0, job, refused->error, refused->cause());
    if (std::string why = why_no_disk(job); !why.empty())
      return pledge_after(0, job, failover::kDiskNotConnected, std::move(why));
    const Effect effect = meet(job, Step::Start);
    if (!effect.has_outcome() && is_address_type(job.resource.type)) {
      advise_of_local_address(id);
      const auto has_it = [&](const AddressHolder& holder) { return is_or_comes_online(job.group, holder); };
      addresses_.begin_start(id);
      Rejection objection = addresses_.objection(id, has_it);
      if (objection.status == Error::None) objection = network_objection(job);
      if (objection.status != Error::None) return pledge_after(0, job, objection.status, std::move(objection.why));
      addresses_.lease(id, has_it);
    }
    if (!effect.has_outcome()) succeeding_.insert(id);
    return pledge_of(effect, job.simulation.start_ms, job);
  }

  // Returns whether the resource `holder` is online, or its pending start will succeed.
  bool is_or_comes_online(const failover::Group& group, const AddressHolder& holder) {
    if (holder.cluster_id != cluster_id_) return has_or_gets(tx_, holder);
    for (const failover::Resource& each : group.resources) {
      if (each.id != holder.resource_id) continue;
      if (each.state != ResourceState::OnlinePending) return each.state == ResourceState::Online;
      if (succeeding_.contains(each.id)) return true;
    }
    return has_or_gets(tx_, holder);
  }

  Pledge check(const Job& job) {
    const Effect effect = meet(job, Step::Health);
    if (!is_deadlock(effect, job)) return effect.has_outcome() ? pledge_of(effect, 0, job) : Pledge{};
    return pledge_after(job.resource.deadlock_limit_ms, job, Error::Timeout,
                        "A health check did not return within DeadlockTimeout, because of a fault.");
  }

  bool would_fail_check(const Job& job) {
    const auto applies = [&](const Fault& fault) { return concerns(fault, job, Step::Health); };
    const Effect effect = faults::effect_of(faults_.all(), applies);
    return effect.has_outcome() || is_deadlock(effect, job);
  }

  // Returns whether a health check that will fail runs immediately, as it does in instant mode (no simulated delays).
  // The number per transaction is limited, because a policy may allow endless restarts.
  bool takes_instant_check(const Job& job) {
    constexpr int kMostInstantChecks = 32;
    return job.simulation.is_instant && would_fail_check(job) &&
           ++instant_checks_[job.resource.id] <= kMostInstantChecks;
  }

  // Returns whether simulated health checks need timers: an injected fault would fail one, or its hits must be counted.
  // For a permanent fault that only slows checks, only the first hit is counted.
  bool has_use_for_checks(const Job& job) {
    const auto is_counted = [&](const Fault& fault) {
      return concerns(fault, job, Step::Health) &&
             (fault.times != faults::kAlways || awaits_first_hit(tx_, fault.number));
    };
    const std::vector<Fault>& all = faults_.all();
    return would_fail_check(job) || std::any_of(all.begin(), all.end(), is_counted);
  }

  // Returns the shorter of the LooksAlive and IsAlive intervals, ignoring a disabled one.
  Millis check_interval(const failover::Resource& resource) {
    const PollIntervals intervals =
        poll_intervals(tx_, cluster_id_, tx_.read(keys::reg_resource(cluster_id_, resource.id)).value_or(Record{}));
    std::uint32_t shortest_ms = failover::kUnlimited;
    for (const std::uint32_t interval_ms : {intervals.looks_alive_ms, intervals.is_alive_ms})
      if (interval_ms != 0) shortest_ms = std::min(shortest_ms, interval_ms);
    return shortest_ms;
  }

  Transaction& tx_;
  const std::string cluster_id_;
  StoredFaults faults_;
  AddressResources addresses_;
  std::map<std::string, int> instant_checks_;  // counts the immediate health checks in this transaction, by resource ID
  std::set<std::string> succeeding_;           // the resources whose start in this transaction will succeed
};

}  // namespace

std::unique_ptr<Runner> make_simulated_runner(Transaction& tx, const std::string& cluster_id) {
  return std::make_unique<SimulatedRunner>(tx, cluster_id);
}

}  // namespace clus::model

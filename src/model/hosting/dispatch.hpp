#pragma once
// The planner's Mailbox within one transaction. It passes each operation to the resource's runner, and holds the
// runners' scheduled results (Pledge) until they are due.
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "failover/world.hpp"
#include "model/hosting/runners/runner.hpp"

namespace clus::model {

class Dispatch final : public failover::Mailbox {
 public:
  Dispatch(Transaction& tx, std::string cluster_id, const failover::World& world)
      : tx_(tx), cluster_id_(std::move(cluster_id)), world_(world) {}

  void send(const failover::Group& group, const failover::Resource& resource) override;
  std::optional<failover::Report> receive(const failover::Group& group, const failover::Resource& resource) override;

  // Registers the runner name and scheduled result that were read from a resource's row.
  void load(const std::string& resource_id, Errand errand);
  // Sets the simulation settings, such as delays and the scenario, for a group's operations.
  void simulate(const std::string& group_id, faults::Simulation simulation);

  // Queues a report from an external runner, for the planner to receive when the group is next advanced.
  void deliver(const std::string& resource_id, failover::Report report);

  // Completes a simulated resource's pending operation now, ignoring injected faults.
  void finish(const failover::Group& group, const failover::Resource& resource);

  // Asks the witness's runner whether `node` can acquire the witness.
  bool arbitrate(const failover::Group& group, const failover::Resource& witness, const failover::Node& node);

  // Asks a resource's runner whether a live migration to `to` would fail. The report has the error, if any.
  failover::Report migrate(const failover::Group& group, const failover::Resource& resource, const failover::Node& to);

  // Returns the runner name and scheduled result to store in the resource's row.
  Errand errand_of(const std::string& resource_id) const;
  // Returns whether errand_of() has changed since the last call, so that the resource's row must be written.
  bool take_change(const std::string& resource_id);

  // Returns the earliest of the group's own timer and its resources' scheduled results, or 0 if there is none.
  std::int64_t next_due(const failover::Group& group) const;

 private:
  Runner& runner_of(const Errand& errand);
  Job job_of(const failover::Group& group, const failover::Resource& resource, const failover::Node& node);
  void set_pledge(const std::string& resource_id, Pledge pledge);

  Transaction& tx_;
  const std::string cluster_id_;
  const failover::World& world_;
  std::map<std::string, std::unique_ptr<Runner>> runners_;
  std::map<std::string, Errand> errands_;  // runner names and scheduled results, by resource ID
  std::map<std::string, faults::Simulation> simulations_;
  // The result of an operation that completed immediately. The planner receives it right after send(), so it is not
  // stored.
  std::pair<const failover::Resource*, std::optional<failover::Report>> at_once_;
  std::map<std::string, Errand> in_rows_;  // the stored value of each errand that has changed, by resource ID
};

}  // namespace clus::model

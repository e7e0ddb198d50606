#pragma once
// Passes each resource operation of a transaction to the resource's executor ("runner"), and holds scheduled results
// (Pledge) until they are due.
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

  // Registers a resource's executor and scheduled result, as read from the store.
  void load(const std::string& resource_id, RunnerState runner_state);
  // Sets the simulation settings, such as delays and injected faults, for a group's operations.
  void simulate(const std::string& group_id, faults::Simulation simulation);

  // Queues an operation's result, which receive() returns when the group is next evaluated.
  void deliver(const std::string& resource_id, failover::Report report);

  // Completes a simulated resource's pending operation now, ignoring injected faults.
  void finish(const failover::Group& group, const failover::Resource& resource);

  // Returns whether `node` can acquire the witness.
  bool arbitrate(const failover::Group& group, const failover::Resource& witness, const failover::Node& node);

  // Returns the error with which a live migration of the resource to `to` would fail, if any.
  failover::Report migrate(const failover::Group& group, const failover::Resource& resource, const failover::Node& to);

  // Returns the resource's executor and scheduled result, for storing in its row.
  RunnerState errand_of(const std::string& resource_id) const;
  // Returns whether the resource's scheduled result has changed since the last call, so that its row must be written.
  bool take_change(const std::string& resource_id);

  // Returns the earliest of the group's own timer and its resources' scheduled results, or 0 if there is none.
  std::int64_t next_due(const failover::Group& group) const;

 private:
  Runner& runner_of(const RunnerState& runner_state);
  Job job_of(const failover::Group& group, const failover::Resource& resource, const failover::Node& node);
  void set_pledge(const std::string& resource_id, Pledge pledge);

  Transaction& tx_;
  const std::string cluster_id_;
  const failover::World& world_;
  std::map<std::string, std::unique_ptr<Runner>> runners_;
  std::map<std::string, RunnerState> runner_states_;  // each resource's executor and scheduled result, by ID
  std::map<std::string, faults::Simulation> simulations_;
  // The result of an operation that completed immediately, kept only in memory from send() until the following
  // receive().
  std::pair<const failover::Resource*, std::optional<failover::Report>> at_once_;
  std::map<std::string, RunnerState> in_rows_;  // previous stored values of the changed entries of runner_states_
};

}  // namespace clus::model

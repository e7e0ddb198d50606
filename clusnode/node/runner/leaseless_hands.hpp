#pragma once
// Stops the resources that a lost lease has left running (the StopList), while the runner has no new lease yet. Needs
// no access to etcd.
//
// Their locks stay held. Once there is a lease, MachineHands continues the stops and releases the locks. Main thread
// only.
#include "node/runner/calls.hpp"
#include "node/runner/stop_list.hpp"

namespace clus::node {

class LeaselessHands final : public runner::Hands {
 public:
  LeaselessHands(Calls& calls, runner::Processes& processes, StopList& stop_list)
      : calls_(calls), processes_(processes), stop_list_(stop_list) {}

  // Schedules the stop of each resource that an earlier lease has left behind, if the allowlist permits it.
  void adopt_leftovers(runner::Permissions& permissions, runner::Foreman& foreman);

  // Returns the resources left by an earlier lease that are still being stopped, by lock name.
  const std::map<std::string, Adoption>& adoptions() const { return adoptions_; }

  Result<Claim> claim(const model::Assignment&) override { return Error::Unavailable; }
  Status report(const model::Assignment&, const runner::Outcome&, bool) override { return Error::Unavailable; }
  Status note_wait(const model::Assignment&, const std::string&) override { return Error::Unavailable; }
  bool has_alternative(const model::Assignment&, const runner::Outcome&) override { return false; }

  Status release(const model::Assignment& assignment) override;
  void begin(const model::Assignment& assignment, runner::Call call) override;
  void cancel(const model::Assignment& assignment) override { calls_.cancel(assignment.resource_id); }
  bool has_running_action(const model::Assignment& assignment) override;

 private:
  Calls& calls_;
  runner::Processes& processes_;
  StopList& stop_list_;
  std::map<std::string, Adoption> adoptions_;
};

}  // namespace clus::node

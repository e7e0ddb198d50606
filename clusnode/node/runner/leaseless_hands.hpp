#pragma once
// The hands of the foreman until the runner has a lease. They stop the resources of the StopList, and need no site.
//
// The locks stay. MachineHands continues the stops once there is a lease, and frees the locks. For the main thread.
#include "node/runner/calls.hpp"
#include "node/runner/stop_list.hpp"

namespace clus::node {

class LeaselessHands final : public runner::Hands {
 public:
  LeaselessHands(Calls& calls, runner::Processes& processes, StopList& stop_list)
      : calls_(calls), processes_(processes), stop_list_(stop_list) {}

  // Has the foreman stop the listed resources that the allowlist permits.
  void adopt_leftovers(runner::Permissions& permissions, runner::Foreman& foreman);

  // Returns the adopted resources that have not stopped, by lock.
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

#pragma once
// Checks the phases of a setup call against the machines of a cluster that runs real resources. The call passes every
// event through confirm(). If neither an injected fault nor the node link has failed a phase, these rules apply:
//
//   a phase of a join                             the machine must be fit to join a real cluster
//   CleanupNode                                   waits until the machine has stopped its resources
//   CreateIPAddressResources, CreateNetworkName   wait until the core resources are online or have failed
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "membership/form.hpp"
#include "model/catalog/plan.hpp"
#include "model/hosting/prospects.hpp"
#include "setup/environment.hpp"
#include "setup/failures.hpp"
#include "setup/node_link.hpp"

namespace clus::setup {

// Returns a copy of `environment` whose `is_real` says whether this cluster runs real resources.
Result<Environment> for_cluster(Environment environment, const std::string& cluster_id);

class RealCluster {
 public:
  // An additional message for the progress callback.
  struct Remark {
    Severity severity;
    std::string text;
    Error status = Error::None;
  };

  RealCluster(const Environment& environment, NodeLink& link) : environment_(environment), link_(link) {}

  // Makes confirm() wait for the core resources of the cluster being created. Both arguments must outlive the last
  // confirm().
  void follow_creation(const model::Plan& plan, const membership::Form& form) {
    plan_ = &plan;
    form_ = &form;
  }

  // Records that a setup phase has begun on `node` (empty for the whole cluster), for confirm() to match its answer.
  void expect(const membership::AskNode& ask, const std::string& node);

  // Checks a setup phase's reported success against the real machines, and returns the event with the true status.
  // Other events pass unchanged. Returns nothing while the result is pending, and schedules the event to be delivered
  // again.
  std::optional<membership::Event> confirm(const membership::Event& event);

  // Returns the messages to send to the progress callback before `report`: why its phase ends with a warning, or, at
  // the end of CreateCluster, the state of the quorum.
  std::vector<Remark> remarks_before(const membership::Report& report, const Failures& failures) const;

 private:
  struct Expected {
    membership::AskNode ask;
    std::string node;
  };

  std::optional<Error> answer_of_machine(Phase phase, const std::string& machine) const;
  std::optional<Error> answer_of_core_resource(Phase phase);
  bool poll_starts();
  std::string why_warning(const membership::Report& report, const Failures& failures) const;
  std::vector<Remark> remarks_on_quorum() const;

  const Environment& environment_;
  NodeLink& link_;
  std::map<membership::NodeIndex, Expected> expected_;
  Millis poll_interval_ms_ = 0;  // delay before the machines are polled again; grows with each poll

  // The setup call's deadline has passed.
  bool is_late_ = false;

  const model::Plan* plan_ = nullptr;  // null unless the call is a CreateCluster
  const membership::Form* form_ = nullptr;
  std::vector<model::Prospect> starts_;  // start results of each address and then of the name; empty while pending
};

}  // namespace clus::setup

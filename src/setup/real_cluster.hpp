#pragma once
// The answers of the runners to a setup call on a real cluster. The call owns this, and passes every event through
// confirm(). The faults and the link answer first; where they let a phase pass, the runners have the last word:
//
//   a phase of a join                             the machine must be fit to join a real cluster
//   CleanupNode                                   waits until the machine has stopped its resources
//   CreateIPAddressResources, CreateNetworkName   wait until the core resources are online or have failed
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "membership/form.hpp"
#include "model/hosting/prospects.hpp"
#include "model/state/objects/plan.hpp"
#include "setup/environment.hpp"
#include "setup/failures.hpp"
#include "setup/node_link.hpp"

namespace clus::setup {

// Returns the environment for a call that changes this cluster.
Result<Environment> for_cluster(Environment environment, const std::string& cluster_id);

class RealCluster {
 public:
  // A sentence for the progress callback.
  struct Remark {
    Severity severity;
    std::string text;
    Error status = Error::None;
  };

  RealCluster(const Environment& environment, NodeLink& link) : environment_(environment), link_(link) {}

  // Names the creation whose core resources are waited for. Both must outlive the last event.
  void follow_creation(const model::Plan& plan, const membership::Form& form) {
    plan_ = &plan;
    form_ = &form;
  }

  // Remembers the last question to a node, or without a node, to the cluster.
  void expect(const membership::AskNode& ask, const std::string& node);

  // Returns the event, with the runners' status if it is an answer. Returns nothing while they have none: the link then
  // delivers the event again.
  std::optional<membership::Event> confirm(const membership::Event& event);

  // Returns what precedes a report: why its phase ends as a warning, and at the end of a creation, the state of the quorum.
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
  Millis poll_interval_ms_ = 0;  // grows with each poll
  bool is_late_ = false;         // the deadline of the call has passed

  const model::Plan* plan_ = nullptr;  // null: the call is no creation
  const membership::Form* form_ = nullptr;
  std::vector<model::Prospect> starts_;  // once they have ended: of each address, then of the name
};

}  // namespace clus::setup

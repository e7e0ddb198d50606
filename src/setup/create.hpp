#pragma once
// CreateCluster. prepare.hpp checks the request and makes a plan. CreateCall then runs the state machine of
// membership/form.hpp, which decides when there is quorum and when to roll back, and makes the commits that it asks for.
#include "membership/form.hpp"
#include "model/cluster/attempt.hpp"
#include "setup/call.hpp"
#include "setup/computer_plan.hpp"
#include "setup/validate.hpp"

namespace clus::setup {

class CreateCall final : public Call {
 public:
  // `plan` comes from prepare(); its ids are chosen here.
  CreateCall(const Environment& environment, NodeLink& link, model::Plan plan, Progress progress, PhaseFaults injected = {},
             const Findings& findings = {});

  const model::Plan& plan() const { return plan_; }

  // Tells why it has failed, unless a lower layer has told that.
  void explain() const;

 protected:
  membership::Effects first() override { return machine_.begin(); }
  membership::Effects next(const membership::Event& event) override { return machine_.step(event); }
  membership::Committed commit(const membership::Commit& commit) override;
  std::optional<Error> known_answer(const membership::AskNode& ask) const override;
  std::string object_of(const membership::Report& report) const override;
  std::string why_fatal(const membership::Report& report) const override;
  std::string node_name(membership::NodeIndex node) const override { return plan_.nodes[node]; }
  std::string cluster_id() const override { return plan_.cluster_id; }

 private:
  std::string why(Error status) const;     // the call fails; empty: a lower layer knows
  const model::Defect* refusal_at(Phase phase, membership::NodeIndex object) const;
  membership::Committed complete(const membership::Commit& commit);
  std::vector<model::PlannedMember> planned(const membership::Commit& commit) const;

  model::Plan plan_;
  Refusals refusals_;
  std::set<std::size_t> taken_;       // nodes that could not be reserved
  std::vector<faults::Fault> consumed_;   // stored faults that the first starts have counted down; a rollback restores them
  membership::Form machine_;
};

// The whole call on the caller's thread; returns the id of the cluster. A small one that neither reports, waits nor has a
// fault is one commit. That of a real cluster returns when its addresses and its name are online or have failed.
Result<std::string> create_cluster(const Environment& environment, WaitingLink& link, const CreateRequest& request,
                                   const Progress& progress);

// Undoes a create that has succeeded and whose caller cannot be told so.
Status take_back(const Environment& environment, const std::string& cluster_id);

}  // namespace clus::setup

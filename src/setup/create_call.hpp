#pragma once
// Carries out the plan of one CreateCluster. The state machine of membership/form.hpp decides when there is quorum, and when
// to roll back. This class owns the plan, makes the commits that the machine asks for, and explains a failure.
#include <set>
#include <string>
#include <vector>

#include "membership/form.hpp"
#include "model/cluster/attempt.hpp"
#include "setup/call.hpp"
#include "setup/computer_plan.hpp"

namespace clus::setup {

class CreateCall final : public Call {
 public:
  // `plan` comes from prepare(); its ids are chosen here.
  CreateCall(const Environment& environment, NodeLink& link, model::Plan plan, Progress progress,
             PhaseFaults injected = {}, const Findings& findings = {});

  const model::Plan& plan() const { return plan_; }

  // After a success: makes the wait before AddClusterNode count from now.
  void store_end_time() const;

  // After a success: makes the delays of late nodes count from now.
  void start_late_nodes() const;

  // After a failure: sets its cause, unless a lower layer has done that.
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
  std::string why(Error status) const;  // the cause; empty: a lower layer knows
  const model::Defect* refusal_at(Phase phase, membership::NodeIndex object) const;
  membership::Committed complete(const membership::Commit& commit);
  std::vector<model::PlannedMember> planned(const membership::Commit& commit) const;

  model::Plan plan_;
  Refusals refusals_;
  bool is_domain_assumed_;
  std::set<std::size_t> taken_;          // nodes that could not be reserved
  std::vector<faults::Fault> consumed_;  // by the first starts; a rollback restores them
  bool is_reserved_ = false, has_late_nodes_ = false;
  membership::Form machine_;
};

}  // namespace clus::setup

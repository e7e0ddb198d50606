#pragma once
// What a CreateCluster learns from the described computers before it begins.
#include <map>
#include <utility>

#include "config/config.hpp"
#include "membership/machine.hpp"
#include "model/state/computers/validation.hpp"
#include "model/state/objects/plan.hpp"
#include "setup/validate.hpp"

namespace clus::setup {

// The phases that will fail, each with the position of its node or address, or else kNoNode.
using Refusals = std::map<std::pair<Phase, membership::NodeIndex>, model::Defect>;

struct Findings {
  Refusals refusals{};
  bool has_account = false;        // the domain has one with the name of the cluster
  bool is_domain_assumed = false;  // see model/state/computers/assumed_domain.hpp
};

std::vector<model::DiskId> configured_disks(const config::Config& config);

// Gives the plan the domain, release, networks and disks of its computers, if any is described. They can outvote the
// request's default domain.
Result<Findings> plan_with_computers(model::Context context, const config::Config& config, const CreateRequest& request,
                                     model::Plan& plan);

}  // namespace clus::setup

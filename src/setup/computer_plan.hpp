#pragma once
// Validates the simulated computers that a test has described, and adds their facts to the plan of a CreateCluster.
#include <map>
#include <utility>

#include "config/config.hpp"
#include "membership/machine.hpp"
#include "model/state/computers/validation.hpp"
#include "model/state/objects/plan.hpp"
#include "setup/validate.hpp"

namespace clus::setup {

// The setup phases that are going to fail, with the reasons. The key has the index of the node or address, or kNoNode.
using Refusals = std::map<std::pair<Phase, membership::NodeIndex>, model::Defect>;

struct Findings {
  Refusals refusals{};
  bool has_account = false;        // the domain already has a computer account with the cluster's name
  bool is_domain_assumed = false;  // the cluster's domain comes only from a distinguished name in the request
};

std::vector<model::DiskId> configured_disks(const config::Config& config);

// Adds the domain, Windows release, networks and disks of the described computers to the plan, and returns the phases
// that are going to fail. The computers' domain can override the request's default domain.
Result<Findings> plan_with_computers(model::Context context, const config::Config& config, const CreateRequest& request,
                                     model::Plan& plan);

}  // namespace clus::setup

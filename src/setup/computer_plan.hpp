#pragma once
// Validates the simulated computers that are to become nodes, and adds their properties to the plan of a new cluster.
#include <map>
#include <utility>

#include "config/config.hpp"
#include "membership/machine.hpp"
#include "model/catalog/plan.hpp"
#include "model/state/computers/validation.hpp"
#include "setup/validate.hpp"

namespace clus::setup {

// The setup phases that validation has found will fail, with the reasons. Keyed by phase and by the index of the node
// or IP address (kNoNode for a cluster-wide phase).
using Refusals = std::map<std::pair<Phase, membership::NodeIndex>, model::Defect>;

struct Findings {
  Refusals refusals{};
  bool has_account = false;  // the domain already has a computer account with the cluster's name
};

std::vector<model::DiskId> configured_disks(const config::Config& config);

// Adds the domain, Windows release, networks and disks of the simulated computers to the cluster plan. Returns the
// setup phases that will fail validation. The computers' domain can override the request's default domain.
Result<Findings> plan_with_computers(model::Context context, const config::Config& config, const CreateRequest& request,
                                     model::Plan& plan);

}  // namespace clus::setup

#pragma once
// Validates a CreateCluster request, and plans the cluster. prepare() defines the order of the checks.
//
// src/api/cluster has already rejected null pointers and too many nodes, and in strict mode threads without COM.
#include "model/catalog/plan.hpp"
#include "setup/computer_plan.hpp"
#include "setup/environment.hpp"
#include "setup/validate.hpp"

namespace clus::setup {

struct Prepared {
  model::Plan plan;  // object IDs are generated later, by CreateCall
  Findings findings;
};

// Validates a CreateCluster request, and returns its plan. A malformed request fails here, before any progress report.
// A rejected computer, address or account is returned in `findings` instead, so that the progress callback sees its
// phase fail, as on Windows.
Result<Prepared> prepare(const Environment& environment, const CreateRequest& request);

}  // namespace clus::setup

#pragma once
// Decides whether a CreateCluster may begin, and what it is to make. prepare() owns the order of the checks; the files that
// it names own their rules.
//
// Before that, src/api/cluster has only read the caller's structure. It refuses what cannot be read, such as a null pointer
// or too many nodes, and a thread without COM.
#include "model/state/objects/plan.hpp"
#include "setup/computer_plan.hpp"
#include "setup/environment.hpp"
#include "setup/validate.hpp"

namespace clus::setup {

struct Prepared {
  model::Plan plan;  // without its ids
  Findings findings;
};

// An error here ends the call before its first report. A computer, address or account that is refused is no error yet, but
// a finding: as on Windows, the callback must see the phase that fails.
Result<Prepared> prepare(const Environment& environment, const CreateRequest& request);

}  // namespace clus::setup

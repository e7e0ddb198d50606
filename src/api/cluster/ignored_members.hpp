#pragma once
// Records an advisory for each member of a setup structure that the caller has set but that has no effect. The
// structure must be valid. Its strings are not read, because older library versions accept any pointer there.
#include "base/strict.hpp"
#include "clusapi.h"
#include "model/state/objects/plan.hpp"

namespace clus::api {

void advise_of_ignored_members(const StrictMode& strict, const CREATE_CLUSTER_CONFIG& config, bool is_cnoless);
void advise_of_ignored_members(const StrictMode& strict, const CREATE_CLUSTER_NAME_ACCOUNT& config,
                               model::NameResource present);

}  // namespace clus::api

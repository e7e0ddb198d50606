#pragma once
// Advises of the members of a setup call's structure that the caller has set, and that have no effect. The structure must
// be valid. Strings are not read, because released libraries accept any pointer there.
#include "base/strict.hpp"
#include "clusapi.h"
#include "model/state/objects/plan.hpp"

namespace clus::api {

void advise_of_ignored_members(const StrictMode& strict, const CREATE_CLUSTER_CONFIG& config, bool is_cnoless);
void advise_of_ignored_members(const StrictMode& strict, const CREATE_CLUSTER_NAME_ACCOUNT& config,
                               model::NameResource present);

}  // namespace clus::api

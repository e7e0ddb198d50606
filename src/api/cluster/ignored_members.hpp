#pragma once
// Warns the user of members of a setup structure, such as CREATE_CLUSTER_CONFIG, that are set but have no effect. The
// structure must be valid. String members are only tested for null, because an ignored member may hold any pointer.
#include "base/warnings.hpp"
#include "clusapi.h"
#include "model/catalog/plan.hpp"

namespace clus::api {

void advise_of_ignored_members(const Warnings& warnings, const CREATE_CLUSTER_CONFIG& config, bool is_cnoless);
void advise_of_ignored_members(const Warnings& warnings, const CREATE_CLUSTER_NAME_ACCOUNT& config,
                               model::NameResource present);

}  // namespace clus::api

#pragma once
// The description of a computer in requests and replies. A cluster file has the same form.
#include "api/testing/arguments.hpp"
#include "model/state/computers/inventory.hpp"

namespace clus::api::testing {

Parameters description_parameters();

// Replaces what the arguments name. InvalidParameter, with a cause.
Status read_description(const Json& arguments, model::Computer& computer);

// Omits what has its default.
Json description_of(const model::Computer& computer);

Json disks_as_json(const std::vector<model::DiskId>& disks);
const char* service_text(model::ClusterService service);

// Installs or removes the features of an array of names.
Status set_features(const Json& names, bool is_installed, model::Computer& computer);

}  // namespace clus::api::testing

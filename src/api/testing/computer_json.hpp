#pragma once
// Converts the description of a simulated computer to and from JSON. Test requests and cluster files use the same
// format.
#include "api/testing/arguments.hpp"
#include "model/state/computers/inventory.hpp"

namespace clus::api::testing {

Parameters description_parameters();

// Overwrites the settings of `computer` that appear in `arguments`. Fails with InvalidParameter for an invalid value.
Status read_description(const Json& arguments, model::Computer& computer);

// Returns a computer's settings as JSON, omitting those that have their default values.
Json description_of(const model::Computer& computer);

Json disks_as_json(const std::vector<model::DiskId>& disks);
const char* service_text(model::ClusterService service);

// Installs or removes the Windows features in the JSON array `names` on a simulated computer.
Status set_features(const Json& names, bool is_installed, model::Computer& computer);

}  // namespace clus::api::testing

#pragma once
// The facts of a simulated computer, in the form in which every front end gets them: the parts of the reply of
// "computer status". WMI, the cmdlets and the hooks translate these, and invent no value of their own.
#include <string>

#include "api/testing/operation.hpp"
#include "engine/computer_lookup.hpp"

namespace clus::api::testing {

Json cluster_service_config();

// `part` is system, addresses, features, services or registry. InvalidParameter: it is none of them.
Result<Json> facts_of_computer(const TestRequest& request, const engine::NamedComputer& named, const std::string& part);

}  // namespace clus::api::testing

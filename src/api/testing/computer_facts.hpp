#pragma once
// Builds the optional parts of the reply to the test request "computer status", such as a simulated computer's services
// and registry values. WMI, the cmdlets and the Win32 hooks all use this reply, so they report the same values.
#include <string>

#include "api/testing/operation.hpp"
#include "engine/computer_lookup.hpp"

namespace clus::api::testing {

Json cluster_service_config();

// Returns one part of a computer's status: "system", "addresses", "features", "services" or "registry". Fails with
// InvalidParameter for any other `part`.
Result<Json> facts_of_computer(const TestRequest& request, const engine::NamedComputer& named, const std::string& part);

}  // namespace clus::api::testing

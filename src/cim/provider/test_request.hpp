#pragma once
#include <nlohmann/json.hpp>

namespace clus::cim {

// Performs an operation of the test interface, for what the API has no function. Throws a Failure.
nlohmann::json test_request(const std::string& cluster, const char* operation,
                            const nlohmann::json& arguments = nlohmann::json::object());

}  // namespace clus::cim

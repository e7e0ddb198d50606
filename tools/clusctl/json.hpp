#pragma once
// What is shown, as data: objects keep the order in which their members were set.
#include <nlohmann/json.hpp>

namespace clusctl {

using Json = nlohmann::ordered_json;

}  // namespace clusctl

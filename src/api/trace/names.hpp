#pragma once
// The names that the public header has for numbers. Empty: it has none.
#include <cstdint>
#include <optional>
#include <string_view>

namespace clus::api::trace {

std::string_view name_of_control_code(std::uint32_t code);

// Takes a name in any case.
std::optional<std::uint32_t> control_code_called(std::string_view name);

// Of a value of the enumeration that is called `type`, such as CLUSTER_NODE_STATE.
std::string_view name_of_state(std::string_view type, std::uint32_t state);

}  // namespace clus::api::trace

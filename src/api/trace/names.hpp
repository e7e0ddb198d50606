#pragma once
// Maps control codes and states to their names in the public header. An unknown number has an empty name.
#include <cstdint>
#include <optional>
#include <string_view>

namespace clus::api::trace {

std::string_view name_of_control_code(std::uint32_t code);

// Returns the control code with this name, ignoring case.
std::optional<std::uint32_t> control_code_called(std::string_view name);

// Returns the name of `state` in the enumeration `type`, such as CLUSTER_NODE_STATE.
std::string_view name_of_state(std::string_view type, std::uint32_t state);

}  // namespace clus::api::trace

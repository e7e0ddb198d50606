#pragma once
// The names by which a fault takes and shows its error.
#include <cstdint>
#include <optional>
#include <string_view>

namespace clus::api::testing {

// Null: the code has none.
const char* name_of_code(std::uint32_t code);

// Takes a name in any case, with or without ERROR_.
std::optional<std::uint32_t> code_called(std::string_view name);

}  // namespace clus::api::testing

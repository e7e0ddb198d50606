#pragma once
// The names of Win32 error codes and setup phases, for messages and for the arguments of faults.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/cluster_types.hpp"
#include "base/error.hpp"

namespace clus {

// Both return an empty string for a number without a name.
std::string_view name_of_error(std::uint32_t code);
std::string_view phase_name(Phase phase);

// Returns "ERROR_TIMEOUT (1460)", or "error 1234" for a code without a name.
std::string error_in_words(Error error);

// Takes a name in any case, with or without ERROR_.
std::optional<std::uint32_t> code_called(std::string_view name);

}  // namespace clus

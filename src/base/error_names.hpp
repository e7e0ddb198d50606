#pragma once
// The names of Win32 error codes and cluster setup phases, for messages and for fault injection.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/cluster_types.hpp"
#include "base/error.hpp"

namespace clus {

// Returns the symbolic name of an error code, such as "ERROR_TIMEOUT", or an empty string if the code has no name.
std::string_view name_of_error(std::uint32_t code);
std::string_view phase_name(Phase phase);

// Returns "ERROR_TIMEOUT (1460)", or "error 1234" for a code without a name.
std::string error_in_words(Error error);

// Returns the Win32 error code with this name, which is case-insensitive and may omit the prefix ERROR_.
std::optional<std::uint32_t> code_called(std::string_view name);

}  // namespace clus

#pragma once
// The names of Win32 error codes, for messages and for the arguments of faults.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/error.hpp"

namespace clus {

// Returns "ERROR_TIMEOUT (1460)", or "error 1234" for a code without a name.
std::string error_in_words(Error error);

// Takes a name in any case, with or without ERROR_.
std::optional<std::uint32_t> code_called(std::string_view name);

}  // namespace clus

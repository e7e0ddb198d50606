#pragma once
// The settings files that root edits, read by the rules of config/json_reader.hpp.
#include <nlohmann/json.hpp>
#include <string_view>

#include "base/result.hpp"

namespace clus::runner {

inline constexpr std::size_t kMostJsonFileBytes = std::size_t{1} << 20U;

// BadConfiguration: its cause is a sentence that names the line. It quotes no value, which could be a password.
Result<nlohmann::json> parse_json_file(std::string_view bytes);

}  // namespace clus::runner

#pragma once
// Parses JSON settings files that root edits, by the rules of config/json_reader.hpp.
#include <nlohmann/json.hpp>
#include <string_view>

#include "base/result.hpp"

namespace clus::runner {

inline constexpr std::size_t kMostJsonFileBytes = std::size_t{1} << 20U;

// Parses a JSON file's content. Fails with BadConfiguration if it is too large or malformed. The cause names the faulty
// line, but quotes no value, which could be a password.
Result<nlohmann::json> parse_json_file(std::string_view bytes);

}  // namespace clus::runner

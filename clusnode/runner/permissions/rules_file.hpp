#pragma once
// Reads and formats the allowlist's JSON file. docs/operations/security.md describes the format.
#include <filesystem>
#include <string>
#include <string_view>

#include "base/result.hpp"
#include "runner/permissions/rules.hpp"

namespace clus::runner {

// Parses the allowlist. On an error, returns BadConfiguration with a cause that names `file` and the first faulty line.
Result<Rules> parse_rules(std::string_view text, const std::string& file);

// Reads up to `most_bytes` of a file that only root may change. Fails with FileNotFound, or with AccessDenied if other
// users can change the file or it cannot be read. cause::kept_for() has the reason.
Result<std::string> read_rules_text(const std::filesystem::path& file, std::size_t most_bytes = std::string::npos);

// Formats the rules as the text of an allowlist, from which parse_rules() returns the same rules.
std::string text_of(const Rules& rules);

bool has_comments(std::string_view text);  // whether the JSON has comments, which text_of() would drop

}  // namespace clus::runner

#pragma once
// Root's file as text. docs/operations/security.md
#include <filesystem>
#include <string>
#include <string_view>

#include "base/result.hpp"
#include "runner/permissions/rules.hpp"

namespace clus::runner {

// BadConfiguration: the cause has the place of the first mistake. `file` stands in it.
Result<Rules> parse_rules(std::string_view text, const std::string& file);

// FileNotFound; AccessDenied: others can change the file, or it cannot be read. Each has a cause.
Result<std::string> read_rules_text(const std::filesystem::path& file, std::size_t most_bytes = std::string::npos);

// parse_rules() returns the same rules of it.
std::string text_of(const Rules& rules);

bool has_comments(std::string_view text);  // which text_of() does not write

}  // namespace clus::runner

#pragma once
// Words as a shell has them. No shell is run.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace clus::runner {

// Splits at blanks, and heeds '...', "..." and the backslash. Expands nothing. Nothing: a quote or an escape is open.
std::optional<std::vector<std::string>> split_command_line(std::string_view line);

// Returns the text as one argument that can be pasted into any shell. Nothing: there is no short and plain such form.
std::optional<std::string> shell_word(std::string_view text);

// Returns the text in double quotes, so that people see each character of it and where it ends.
std::string shown(std::string_view text);

}  // namespace clus::runner

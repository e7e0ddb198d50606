#pragma once
// Splits and quotes command lines by the rules of a POSIX shell, without running a shell.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace clus::runner {

// Splits a command line into words at white space, honouring '...', "..." and backslashes. Expands nothing. Returns
// nothing if a quote is not closed, or the line ends in a backslash.
std::optional<std::vector<std::string>> split_command_line(std::string_view line);

// Returns the text as one argument that can be pasted into any shell, or nothing if it is too long or cannot be quoted
// safely.
std::optional<std::string> shell_word(std::string_view text);

}  // namespace clus::runner

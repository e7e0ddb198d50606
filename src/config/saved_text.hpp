#pragma once
// Normalizes a configuration file before it is parsed: its encoding, line ends and trailing commas.
#include <string>
#include <string_view>

namespace clus::config {

// Converts a configuration file from UTF-8 or UTF-16 to UTF-8 without a byte order mark, and turns lone carriage
// returns into line feeds. UTF-16, which Windows PowerShell writes, is detected by its mark or by a zero byte in the
// first character. Invalid input yields invalid UTF-8.
std::string utf8_as_saved(std::string_view bytes);

// Returns the text without the carriage returns and line feeds at its end.
std::string_view without_line_end(std::string_view text);

// Replaces non-ASCII bytes in JSON comments with spaces, because older versions of Notepad save in the ANSI code page.
void blank_non_ascii_in_comments(std::string& json);

// Replaces each trailing comma of a JSON object or array with a space, which preserves all positions for error
// messages.
void drop_last_commas(std::string& json);

}  // namespace clus::config

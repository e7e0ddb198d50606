#pragma once
// Turns a file or a program's output into text: its encoding, its line ends, and the trailing commas of JSON.
#include <string>
#include <string_view>

namespace clus::config {

struct DecodedText {
  std::string text;
  bool is_broken_utf16 = false;  // a code unit or half of a surrogate pair is missing
};

// Converts a whole file or stream from UTF-8 or UTF-16 to UTF-8 without a byte order mark. UTF-16, which Windows
// PowerShell writes, is detected by its mark or by a zero byte in the first character. Other bytes pass unchanged.
DecodedText decode_saved(std::string_view bytes);

// Turns each carriage return that no line feed follows into a line feed.
void mend_lone_returns(std::string& text);

// Returns the text without the carriage returns and line feeds at its end.
std::string_view without_line_end(std::string_view text);

// Replaces each trailing comma of a JSON object or array with a space, which preserves all positions for error
// messages.
void drop_last_commas(std::string& json);

}  // namespace clus::config

#include "runner/permissions/command_line.hpp"

#include <algorithm>
#include <cctype>

#include "base/text.hpp"

namespace clus::runner {

std::optional<std::vector<std::string>> split_command_line(std::string_view line) {
  std::vector<std::string> words;
  bool is_in_word = false;
  char quote = 0;
  for (std::size_t at = 0; at < line.size(); ++at) {
    const char c = line[at];
    if (quote == 0 && (c == ' ' || c == '\t' || c == '\n' || c == '\r')) {
      is_in_word = false;
      continue;
    }
    if (!is_in_word) words.emplace_back();
    is_in_word = true;
    if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
      quote = quote == 0 ? c : '\0';
    } else if (c == '\\' && quote != '\'') {
      if (++at == line.size()) return std::nullopt;
      if (quote == '"' && std::string_view("\"\\$`").find(line[at]) == std::string_view::npos) words.back() += c;
      words.back() += line[at];
    } else {
      words.back() += c;
    }
  }
  if (quote != 0) return std::nullopt;
  return words;
}

std::optional<std::string> shell_word(std::string_view text) {
  constexpr std::size_t kLongest = 80;
  // Refuse text that is unsafe to paste. A long word could lose its closing quote in a truncated message, and shells
  // differ on backslashes in quotes.
  if (text.empty() || text.size() > kLongest || text.starts_with('-') || has_unseen(text) ||
      text.find_first_of("'\\!") != std::string_view::npos)
    return std::nullopt;
  const bool is_plain = std::all_of(text.begin(), text.end(), [](unsigned char c) {
    return c < 0x80 && (std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.' || c == ':');
  });
  return is_plain ? std::string(text) : '\'' + std::string(text) + '\'';
}

}  // namespace clus::runner

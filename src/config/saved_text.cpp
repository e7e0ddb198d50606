#include "config/saved_text.hpp"

#include <algorithm>
#include <optional>

#include "base/text.hpp"

namespace clus::config {

namespace {

enum class Order { Little, Big };

std::optional<Order> utf16_order(std::string_view bytes) {
  if (bytes.size() < 2) return std::nullopt;
  if (bytes.starts_with("\xFF\xFE") || (bytes[0] != 0 && bytes[1] == 0)) return Order::Little;
  if (bytes.starts_with("\xFE\xFF") || (bytes[0] == 0 && bytes[1] != 0)) return Order::Big;
  return std::nullopt;
}

std::u16string units_of(std::string_view bytes, Order order) {
  std::u16string units;
  units.reserve(bytes.size() / 2);
  const std::size_t low = order == Order::Little ? 0 : 1;
  for (std::size_t at = 0; at + 1 < bytes.size(); at += 2) {
    const auto byte = [&](std::size_t which) { return static_cast<unsigned char>(bytes[at + which]); };
    units += static_cast<char16_t>(byte(low) | byte(1 - low) << 8);
  }
  return units;
}

// Returns the offset just past the JSON string that begins at `at`, or the input's size if the string is unterminated.
std::size_t behind_text(std::string_view json, std::size_t at) {
  for (++at; at < json.size() && json[at] != '"'; ++at)
    if (json[at] == '\\') ++at;
  return std::min(at + 1, json.size());
}

std::size_t behind_comment(std::string_view json, std::size_t at) {
  const bool line = json.substr(at, 2) == "//";
  if (!line && json.substr(at, 2) != "/*") return at + 1;
  const std::size_t end = json.find(line ? "\n" : "*/", at + 2);
  return end == std::string_view::npos ? json.size() : end + (line ? 1 : 2);
}

}  // namespace

DecodedText decode_saved(std::string_view bytes) {
  constexpr std::string_view kMark = "\xEF\xBB\xBF";
  DecodedText decoded;
  if (const auto order = utf16_order(bytes)) {
    const std::u16string units = units_of(bytes, *order);
    decoded = {to_utf8_lossy(units), bytes.size() % 2 != 0 || !to_utf8(units)};
  } else {
    decoded.text = bytes;
  }
  if (decoded.text.starts_with(kMark)) decoded.text.erase(0, kMark.size());
  return decoded;
}

void mend_lone_returns(std::string& text) {
  for (std::size_t at = text.find('\r'); at != std::string::npos; at = text.find('\r', at + 1))
    if (text[at + 1] != '\n') text[at] = '\n';
}

std::string_view without_line_end(std::string_view text) { return text.substr(0, text.find_last_not_of("\r\n") + 1); }

void drop_last_commas(std::string& json) {
  std::size_t comma = std::string::npos;  // offset of a comma that may turn out to be trailing
  char before = '[';                      // the previous character outside of whitespace and comments
  for (std::size_t at = 0; at < json.size();) {
    const char c = json[at];
    if (c == ' ' || c == '\t' || c == '\r' || c == '\n') {
      ++at;
      continue;
    }
    if (c == '/') {
      at = behind_comment(json, at);
      continue;
    }
    if ((c == '}' || c == ']') && comma != std::string::npos) json[comma] = ' ';
    const bool ends_element = c == ',' && before != '[' && before != '{' && before != ',';
    comma = ends_element ? at : std::string::npos;
    before = c;
    at = c == '"' ? behind_text(json, at) : at + 1;
  }
}

}  // namespace clus::config

#pragma once
// Builds the error messages for requests that exceed a limit. docs/reference/limits.md lists the limits.
#include <cstddef>
#include <string>
#include <string_view>

#include "base/cause.hpp"

namespace clus::limit {

// Formats a number with thousands separators and a unit, such as "16,383 characters".
inline std::string count(std::size_t number, std::string_view unit) {
  std::string text = std::to_string(number);
  for (std::size_t at = text.size(); at > 3;) text.insert(at -= 3, 1, ',');
  return text.append(" ").append(unit);
}

// Formats a byte count in whole mebibytes, such as "4 MiB".
inline std::string mebibytes(std::size_t bytes) { return count(bytes >> 20U, "MiB"); }

// Records "<what> more than <most>, which is the limit. <remedy>" as the error's explanation, and returns `error`.
inline Error exceeded(Error error, std::string_view what, std::string_view most, std::string_view remedy) {
  std::string text(what);
  text.append(" more than ").append(most).append(", which is the limit. ").append(remedy);
  return cause::keep(error, text);
}

}  // namespace clus::limit

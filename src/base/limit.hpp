#pragma once
// Refuses what exceeds a limit, with a cause that names it. docs/reference/limits.md lists the limits.
#include <cstddef>
#include <string>
#include <string_view>

#include "base/cause.hpp"

namespace clus::limit {

// Returns "16,383 characters".
inline std::string count(std::size_t number, std::string_view unit) {
  std::string text = std::to_string(number);
  for (std::size_t at = text.size(); at > 3;) text.insert(at -= 3, 1, ',');
  return text.append(" ").append(unit);
}

// Returns "4 MiB".
inline std::string mebibytes(std::size_t bytes) { return count(bytes >> 20U, "MiB"); }

// Keeps the cause "<what> more than <most>, which is the limit. <remedy>", and returns the error.
inline Error exceeded(Error error, std::string_view what, std::string_view most, std::string_view remedy) {
  std::string text(what);
  text.append(" more than ").append(most).append(", which is the limit. ").append(remedy);
  return cause::keep(error, text);
}

}  // namespace clus::limit

#include "base/error_names.hpp"

#include "base/text.hpp"
#include "code_names.h"

namespace clus {

std::string_view name_of_error(std::uint32_t code) {
  const char* const name = error_name(code);
  return name ? name : "";
}

std::string_view phase_name(Phase phase) {
  const char* const name = name_of_phase(static_cast<std::uint32_t>(phase));
  return name ? name : "";
}

std::string error_in_words(Error error) {
  const std::string name(name_of_error(to_win32(error))), number = std::to_string(to_win32(error));
  return name.empty() ? "error " + number : name + " (" + number + ")";
}

std::optional<std::uint32_t> code_called(std::string_view name) {
  const std::string prefixed = "ERROR_" + std::string(name);
  std::uint32_t code = 0;
  for (std::size_t i = 0; const char* const each = error_name_at(i, &code); ++i)
    if (same_folded(each, name) || same_folded(each, prefixed)) return code;
  return std::nullopt;
}

}  // namespace clus

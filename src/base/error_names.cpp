#include "base/error_names.hpp"

#include "base/text.hpp"
#include "further_codes.h"

namespace clus {
namespace {

struct NamedCode {
  std::uint32_t code;
  char name[80];  // no pointer, which every program would have to relocate when it loads the library
};

#define NAMED(code) \
  { static_cast<std::uint32_t>(code), #code }
constexpr NamedCode kNamedCodes[] = {
#include "named_codes.inc"
};
#undef NAMED

}  // namespace

std::string error_in_words(Error error) {
  const std::uint32_t code = to_win32(error);
  for (const NamedCode& each : kNamedCodes)
    if (each.code == code) return std::string(each.name) + " (" + std::to_string(code) + ")";
  return "error " + std::to_string(code);
}

std::optional<std::uint32_t> code_called(std::string_view name) {
  const std::string prefixed = "ERROR_" + std::string(name);
  for (const NamedCode& each : kNamedCodes)
    if (same_folded(each.name, name) || same_folded(each.name, prefixed)) return each.code;
  return std::nullopt;
}

}  // namespace clus

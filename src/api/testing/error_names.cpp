#include "api/testing/error_names.hpp"

#include <string>

#include "base/text.hpp"
#include "further_codes.h"

namespace clus::api::testing {
namespace {

struct NamedCode {
  std::uint32_t code;
  char name[64];  // no pointer, which every program would have to relocate when it loads the library
};

#define KNOWN(code, ...) \
  { static_cast<std::uint32_t>(code), #code }
#define OF_CALL(code, ...) \
  { static_cast<std::uint32_t>(code), #code }
#define OF_CMDLET(code, ...) \
  { static_cast<std::uint32_t>(code), #code }
constexpr NamedCode kNamedCodes[] = {
#include "error_texts.inc"
};
#undef KNOWN
#undef OF_CALL
#undef OF_CMDLET

}  // namespace

const char* name_of_code(std::uint32_t code) {
  for (const NamedCode& each : kNamedCodes)
    if (each.code == code) return each.name;
  return nullptr;
}

std::optional<std::uint32_t> code_called(std::string_view name) {
  const std::string prefixed = "ERROR_" + std::string(name);
  for (const NamedCode& each : kNamedCodes)
    if (same_folded(each.name, name) || same_folded(each.name, prefixed)) return each.code;
  return std::nullopt;
}

}  // namespace clus::api::testing

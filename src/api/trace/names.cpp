#include "api/trace/names.hpp"

#include <span>

#include "base/text.hpp"
#include "clusapi.h"

namespace clus::api::trace {
namespace {

// Returns the name of the value `wanted`. `names` is one string with a space-terminated name for each of `values`,
// because a table of pointers would need relocations at load time.
std::string_view name_among(std::span<const std::uint32_t> values, std::string_view names, std::uint32_t wanted) {
  for (const std::uint32_t value : values) {
    const std::size_t blank = names.find(' ');
    if (value == wanted) return names.substr(0, blank);
    names.remove_prefix(blank + 1);
  }
  return {};
}

#define NAME(name) static_cast<std::uint32_t>(name),
constexpr std::uint32_t kControlValues[] = {
#include "control_codes.inc"
};
#undef NAME

#define NAME(name) #name " "
constexpr char kControlNames[] =
#include "control_codes.inc"
    ;
#undef NAME

}  // namespace

std::string_view name_of_control_code(std::uint32_t code) { return name_among(kControlValues, kControlNames, code); }

std::optional<std::uint32_t> control_code_called(std::string_view name) {
  std::string_view names = kControlNames;
  for (const std::uint32_t value : kControlValues) {
    const std::size_t blank = names.find(' ');
    if (same_folded(names.substr(0, blank), name)) return value;
    names.remove_prefix(blank + 1);
  }
  return std::nullopt;
}

std::string_view name_of_state(std::string_view type, std::uint32_t state) {
#define STATE(enumeration, name) \
  if (type == #enumeration && state == static_cast<std::uint32_t>(name)) return #name;
#include "states.inc"
#undef STATE
  return {};
}

}  // namespace clus::api::trace

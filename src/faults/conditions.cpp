#include "faults/conditions.hpp"

#include <algorithm>
#include <charconv>
#include <string_view>

#include "base/text.hpp"

namespace clus::faults {
namespace {

// Suffix that encodes Conditions::is_exact in a stored fault. It is appended to the control code.
constexpr std::string_view kExact = " exact";

// Removes the first line from the text, and returns it.
std::string_view take_line(std::string_view& text) {
  const std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  return line;
}

std::uint32_t number_in_line(std::string_view line) {
  std::uint32_t number = 0;
  std::from_chars(line.data(), line.data() + line.size(), number);
  return number;
}

std::string program_key(std::string_view name) {
  constexpr std::string_view kExtension = ".EXE";
  std::string key = fold_case(name);
  if (key.ends_with(kExtension)) key.resize(key.size() - kExtension.size());
  return key;
}

// Returns a phrase, such as "on N2", for the first condition of the fault that the call violates. Returns an empty
// string if the call satisfies them all. Ignores `nth`.
std::string unmet_condition(const Fault& fault, const FunctionCall& call) {
  const Conditions wanted = conditions_of(fault);
  const auto is_program = [&](const std::string& each) { return program_key(each) == program_key(wanted.program); };
  const auto is_object = [&](const std::string& each) { return same_folded(each, wanted.object); };
  const auto first = [](const std::vector<std::string>& names) {
    return names.empty() ? "no name" : '"' + printable(names.front()) + '"';
  };
  if (wanted.is_exact && call.function != fault.name) return "as " + call.function;
  if (!fault.is_on(call.node)) return "on " + (call.node.empty() ? "a computer that is not a node" : call.node);
  if (!wanted.program.empty() && std::ranges::none_of(call.programs, is_program)) return "by " + first(call.programs);
  if (!wanted.object.empty() && std::ranges::none_of(call.objects, is_object)) return "with " + first(call.objects);
  if (wanted.code != 0 && call.code != wanted.code) return "with control code " + std::to_string(call.code.value_or(0));
  return {};
}

}  // namespace

Conditions conditions_of(const Fault& fault) {
  if (fault.kind != Kind::Function || fault.id.empty()) return {};
  std::string_view text = fault.id;
  Conditions conditions;
  const std::string_view first = take_line(text);
  conditions.code = number_in_line(first);
  conditions.is_exact = first.ends_with(kExact);
  conditions.nth = number_in_line(take_line(text));
  conditions.program = take_line(text);
  // Take all remaining text as the object name, so that validation sees, and rejects, any extra line break.
  conditions.object = text;
  return conditions;
}

void set_conditions(Fault& fault, const Conditions& conditions) {
  fault.id.clear();
  if (conditions == Conditions{}) return;
  fault.id = std::to_string(conditions.code) + std::string(conditions.is_exact ? kExact : "") + '\n' +
             std::to_string(conditions.nth) + '\n' + conditions.program + '\n' + conditions.object;
}

bool is_conditional(const Fault& fault) {
  Conditions conditions = conditions_of(fault);
  conditions.is_exact = false;
  return fault.kind == Kind::Function && (conditions != Conditions{} || !fault.nodes.empty());
}

bool matches(const Fault& fault, const FunctionCall& call) {
  return fault.kind == Kind::Function && includes_function(fault.name, call.function) &&
         unmet_condition(fault, call).empty();
}

std::string_view family_of(std::string_view function) {
  for (const std::string_view suffix : {"ForceSync", "CNOless", "V2", "Ex2", "Ex", "AsUser"})
    if (function.ends_with(suffix)) function.remove_suffix(suffix.size());
  return function;
}

bool includes_function(std::string_view name, std::string_view called) {
  return called.starts_with(name) && family_of(name) == family_of(called);
}

std::string near_miss(const Fault& fault, const FunctionCall& call) {
  if (fault.kind != Kind::Function || family_of(fault.name) != family_of(call.function)) return {};
  if (!includes_function(fault.name, call.function))
    return call.function + " was called instead. A fault of " + std::string(family_of(fault.name)) +
           " includes all forms.";
  if (const std::string unmet = unmet_condition(fault, call); !unmet.empty()) return "It was called " + unmet + ".";
  return conditions_of(fault).nth > 1 ? "It was not called often enough." : "";
}

bool changes_cluster(std::string_view function) {
  constexpr std::string_view kAlias = "ForceSync";  // a function with this suffix is an alias of the one without it
  constexpr std::string_view kWriting = " "
#include "writing_functions.inc"
      ;
  if (std::ranges::count(kSystemFunctions, function) != 0) return true;
  if (function.ends_with(kAlias)) function.remove_suffix(kAlias.size());
  return kWriting.find(' ' + std::string(function) + ' ') != std::string_view::npos;
}

bool code_modifies(std::uint32_t code) {
  constexpr std::uint32_t kModifyMask = 1U << 22U, kAccessMask = 3, kWriteAccess = 2, kFunctionMask = 0x00FF'FFFF;
  // These three have neither mark: CLCTL_SHUTDOWN, CLCTL_NETNAME_RESET_VCO and CLCTL_STORAGE_REMAP_DRIVELETTER.
  constexpr std::uint32_t kUnmarked[] = {0x4D, 0x185, 0x201};
  return (code & kModifyMask) != 0 || (code & kAccessMask) == kWriteAccess ||
         std::ranges::count(kUnmarked, code & kFunctionMask) != 0;
}

bool only_reads(const FunctionCall& call) {
  return call.code ? !code_modifies(*call.code) : !changes_cluster(call.function);
}

}  // namespace clus::faults

#include "faults/conditions.hpp"

#include <algorithm>
#include <charconv>
#include <string_view>

#include "base/text.hpp"

namespace clus::faults {
namespace {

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

}  // namespace

// The object comes last and takes the rest, so objection_to() sees a line break in either name.
Conditions conditions_of(const Fault& fault) {
  if (fault.kind != Kind::Function || fault.id.empty()) return {};
  std::string_view text = fault.id;
  Conditions conditions;
  conditions.code = number_in_line(take_line(text));
  conditions.nth = number_in_line(take_line(text));
  conditions.program = take_line(text);
  conditions.object = text;
  return conditions;
}

void set_conditions(Fault& fault, const Conditions& conditions) {
  fault.id.clear();
  if (conditions == Conditions{}) return;
  fault.id = std::to_string(conditions.code) + '\n' + std::to_string(conditions.nth) + '\n' + conditions.program +
             '\n' + conditions.object;
}

bool is_conditional(const Fault& fault) {
  return fault.kind == Kind::Function && (!fault.id.empty() || !fault.nodes.empty());
}

bool matches(const Fault& fault, const FunctionCall& call) {
  if (fault.kind != Kind::Function || fault.name != call.function || !fault.is_on(call.node)) return false;
  const Conditions wanted = conditions_of(fault);
  const auto is_program = [&](const std::string& each) { return program_key(each) == program_key(wanted.program); };
  const auto is_object = [&](const std::string& each) { return same_folded(each, wanted.object); };
  return (wanted.program.empty() || std::any_of(call.programs.begin(), call.programs.end(), is_program)) &&
         (wanted.object.empty() || std::any_of(call.objects.begin(), call.objects.end(), is_object)) &&
         (wanted.code == 0 || call.code == wanted.code);
}

bool changes_cluster(std::string_view function) {
  constexpr std::string_view kAlias = "ForceSync";  // such a function calls the one without that suffix
  constexpr std::string_view kWriting = " "
#include "writing_functions.inc"
      ;
  if (function.ends_with(kAlias)) function.remove_suffix(kAlias.size());
  return kWriting.find(' ' + std::string(function) + ' ') != std::string_view::npos;
}

bool only_reads(const FunctionCall& call) {
  constexpr std::uint32_t kModifies = 1U << 22U;  // CLCTL_MODIFY_MASK
  return call.code ? (*call.code & kModifies) == 0 : !changes_cluster(call.function);
}

}  // namespace clus::faults

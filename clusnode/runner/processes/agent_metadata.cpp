#include "runner/processes/agent_metadata.hpp"

#include <algorithm>
#include <boost/property_tree/detail/rapidxml.hpp>
#include <charconv>
#include <map>
#include <memory>

#include "base/text.hpp"
#include "runner/processes/ocf.hpp"
#include "runner/tool.hpp"

namespace clus::runner::processes {
namespace {

namespace xml = boost::property_tree::detail::rapidxml;

std::string_view attribute_in(const xml::xml_node<>& element, const char* name) {
  const auto* const found = element.first_attribute(name);
  return found ? trimmed(found->value()) : std::string_view();
}

Millis duration_in(std::string_view text) {
  static const std::map<std::string_view, Millis> kUnits{
      {"", 1'000},   {"ms", 1},       {"msec", 1},      {"s", 1'000},      {"sec", 1'000},
      {"m", 60'000}, {"min", 60'000}, {"h", 3'600'000}, {"hr", 3'600'000}, {"d", 86'400'000}};
  std::uint32_t count = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count);
  const auto unit = kUnits.find(trimmed({end, text.data() + text.size()}));
  return error == std::errc() && unit != kUnits.end() ? count * unit->second : 0;
}

}  // namespace

AdvisedTimeouts timeouts_in_metadata(std::string_view output) try {
  // The output is the end of the metadata, mixed with standard error. So only the element of the actions is parsed.
  constexpr std::string_view kEnd = "</actions>";
  const std::size_t end = output.rfind(kEnd), begin = output.rfind("<actions", end);
  if (begin == std::string_view::npos || end == std::string_view::npos) return {};
  std::string actions(output.substr(begin, end + kEnd.size() - begin));
  const auto document = std::make_unique<xml::xml_document<>>();
  document->parse<0>(actions.data());
  std::map<std::string_view, Millis> longest;
  for (const auto* each = document->first_node()->first_node("action"); each; each = each->next_sibling("action")) {
    Millis& time_ms = longest[attribute_in(*each, "name")];
    time_ms = std::max(time_ms, duration_in(attribute_in(*each, "timeout")));
  }
  return {longest["start"], longest["stop"], longest["monitor"]};
} catch (const xml::parse_error&) {
  return {};
}

AdvisedTimeouts ask_for_timeouts(const Grant& grant) {
  constexpr std::chrono::seconds kLimit{20};
  AdvisedTimeouts advised;
  outcome_of([&] {
    const ocf::Action action{"meta-data", std::chrono::milliseconds(kLimit).count()};
    const Command command = ocf::prepare(std::get<ScriptGrant>(grant.what), grant.lock, action);
    const ToolResult result = run_tool({command.arguments, command.environment, {}, kLimit}, {});
    if (result.exit_status == ocf::kSuccess) advised = timeouts_in_metadata(result.output);
  });
  return advised;
}

}  // namespace clus::runner::processes

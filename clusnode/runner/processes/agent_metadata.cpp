#include "runner/processes/agent_metadata.hpp"

#include <algorithm>
#include <charconv>
#include <map>

#include "runner/processes/ocf.hpp"
#include "runner/tool.hpp"

namespace clus::runner::processes {
namespace {

constexpr std::string_view kXmlSpace = " \t\r\n";

std::string_view without_xml_space(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(kXmlSpace), text.size()));
  return text.substr(0, text.find_last_not_of(kXmlSpace) + 1);
}

std::string_view attribute_in(std::string_view attributes, std::string_view name) {
  for (std::size_t open = 0; (open = attributes.find_first_of("\"'")) != std::string_view::npos;) {
    const std::size_t close = attributes.find(attributes[open], open + 1);
    if (close == std::string_view::npos) break;
    if (without_xml_space(attributes.substr(0, attributes.find('='))) == name)
      return without_xml_space(attributes.substr(open + 1, close - open - 1));
    attributes.remove_prefix(close + 1);
  }
  return {};
}

Millis duration_in(std::string_view text) {
  static const std::map<std::string_view, Millis> kUnits{
      {"", 1'000},   {"ms", 1},       {"msec", 1},      {"s", 1'000},      {"sec", 1'000},
      {"m", 60'000}, {"min", 60'000}, {"h", 3'600'000}, {"hr", 3'600'000}, {"d", 86'400'000}};
  std::uint32_t count = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count);
  const auto unit = kUnits.find(without_xml_space({end, text.data() + text.size()}));
  return error == std::errc() && unit != kUnits.end() ? count * unit->second : 0;
}

}  // namespace

AdvisedTimeouts timeouts_in_metadata(std::string_view xml) {
  std::map<std::string_view, Millis> longest;
  for (std::size_t open = 0; (open = xml.find('<')) != std::string_view::npos;) {
    xml.remove_prefix(open + 1);
    const std::string_view tag = xml.substr(0, xml.find(xml.starts_with("!--") ? "-->" : ">"));
    xml.remove_prefix(tag.size());
    const std::string_view name = tag.substr(0, tag.find_first_of(kXmlSpace)), attributes = tag.substr(name.size());
    if (name != "action") continue;
    Millis& time_ms = longest[attribute_in(attributes, "name")];
    time_ms = std::max(time_ms, duration_in(attribute_in(attributes, "timeout")));
  }
  return {longest["start"], longest["stop"], longest["monitor"]};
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

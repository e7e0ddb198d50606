#include "node/runner/fence_agent.hpp"

#include <algorithm>
#include <sstream>
#include <system_error>

#include "base/format.hpp"
#include "base/log.hpp"
#include "base/text.hpp"
#include "node/refusal.hpp"
#include "node/runner/ipmi_password.hpp"
#include "runner/permissions/programs.hpp"
#include "runner/tool.hpp"

namespace clus::node {
namespace {

constexpr int kPowerIsOff = 2;  // exit status by which a fence agent's "status" action reports "off"

// Masks the option values in a fence agent's output. Agents have many names for secrets, so every value longer than one
// character is masked, longest first because one may contain another.
std::string without_values(std::string output, const runner::FenceDevice& device) {
  std::vector<std::string> values;
  for (const auto& [name, value] : device.options)
    if (value.size() > 1) values.push_back(value);
  std::ranges::sort(values, std::greater(), &std::string::size);
  for (const std::string& value : values)
    for (std::size_t at = 0; (at = output.find(value, at)) != std::string::npos; at += 3)
      output.replace(at, value.size(), "***");
  return output;
}

// Condenses a fence agent's output into one line. Keeps both ends, because stock agents print the reason first and a
// crashed script prints it last.
std::string message_in(std::string output, const runner::FenceDevice& device) {
  constexpr std::ptrdiff_t kLinesAtEachEnd = 5;
  // Truncated output may begin in the middle of a secret, so drop its first line.
  if (output.size() == runner::kToolOutputBytes) output.erase(0, output.find('\n'));
  std::vector<std::string> lines;
  std::istringstream all(without_values(std::move(output), device));
  for (std::string line; std::getline(all, line);)
    if (!line.erase(line.find_last_not_of("\r ") + 1).empty()) lines.push_back(printable(line));
  if (std::ssize(lines) > 2 * kLinesAtEachEnd)
    lines.insert(lines.erase(lines.begin() + kLinesAtEachEnd, lines.end() - kLinesAtEachEnd), "...");
  const std::string message = joined(lines, " | ");
  return message.empty() ? "(nothing)" : message;
}

int call_fence_agent(const runner::FenceDevice& device, const std::string& action) try {
  if (!device.refusal.empty()) throw Refusal(device.refusal);
  const std::string agent = printable(device.agent);
  const auto program = runner::find_program(device.agent, "/");
  if (!program) throw Refusal("The fence agent " + agent + " is not installed.");
  if (const auto flaw = runner::flaw_of_program(*program, "/")) throw Refusal(flaw->why);
  runner::ToolCall call{.arguments = {*program},
                        .environment = {"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                                        "HOME=/root", "LANG=C.UTF-8"},
                        .limit = std::chrono::minutes(2)};
  const runner::FenceDevice passed = move_ipmi_password(device, call.environment);
  for (const auto& [name, value] : passed.options) call.input += name + '=' + value + '\n';
  call.input += "action=" + action + '\n';
  const runner::ToolResult result = runner::run_tool(call, {});
  const int status = result.exit_status.value_or(-1);
  if (status == 0 || (status == kPowerIsOff && action == "status")) return status;
  const std::string how = result.has_timed_out ? "timed out"
                          : status < 0         ? "was killed"
                                               : "failed with status " + std::to_string(status);
  const std::string failure = "The action \"" + action + "\" of " + agent + ' ' + how + '.';
  throw FenceAgentFailure(failure, message_in(result.output, device));
} catch (const std::system_error& error) {
  throw Refusal(std::string("The fence agent cannot be run: ") + error.what() + '.');
}

}  // namespace

std::string log_and_summarize(const Refusal& refusal) {
  std::string what = refusal.what();
  const auto* const failure = dynamic_cast<const FenceAgentFailure*>(&refusal);
  if (failure == nullptr) return what;
  log::warning(what + " It says: " + failure->message);
  return what + " Check the device and its options; runner.log has the agent's message.";
}

bool is_powered_on(const runner::FenceDevice& device) { return call_fence_agent(device, "status") != kPowerIsOff; }

void power_off(const runner::FenceDevice& device) {
  call_fence_agent(device, "off");
  if (is_powered_on(device)) throw Refusal("The device still reports that the power is on.");
}

void power_on(const runner::FenceDevice& device) {
  call_fence_agent(device, "on");
  if (!is_powered_on(device)) throw Refusal("The device still reports that the power is off.");
}

}  // namespace clus::node

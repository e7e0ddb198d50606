#pragma once
// Runs a short-lived helper program as root, such as nsupdate. The kernel kills the program if the calling thread ends.
#include <chrono>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

namespace clus::runner {

inline constexpr std::size_t kToolOutputBytes = 16'384;

struct ToolCall {
  std::vector<std::string> arguments{};  // the first is the program's absolute path
  std::vector<std::string> environment{};
  std::string input{};
  std::chrono::seconds limit{};
};

struct ToolResult {
  std::optional<int> exit_status{};  // unset if a signal killed the program
  bool has_timed_out = false;
  std::string output{};  // the last kToolOutputBytes of standard output and error, mixed
};

// Runs the program until it exits, times out or the token is stopped, and then kills its process group. Throws
// std::system_error if the program cannot be started.
ToolResult run_tool(const ToolCall& call, const std::stop_token& token);

}  // namespace clus::runner

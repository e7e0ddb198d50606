#pragma once
// Runs a short program as root, such as nsupdate. It ends with the calling thread at the latest.
#include <chrono>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

namespace clus::runner {

inline constexpr std::size_t kToolOutputBytes = 16'384;

struct ToolCall {
  std::vector<std::string> arguments{};  // the first is an absolute path
  std::vector<std::string> environment{};
  std::string input{};
  std::chrono::seconds limit{};
};

struct ToolResult {
  std::optional<int> exit_status{};  // nothing: it was killed
  bool has_timed_out = false;
  std::string output{};  // the last kToolOutputBytes of both streams
};

// Leaves nothing of the program's process group. Throws a std::system_error if it cannot be started.
ToolResult run_tool(const ToolCall& call, const std::stop_token& token);

}  // namespace clus::runner

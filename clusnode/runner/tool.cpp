#include "runner/tool.hpp"

#include <sys/mman.h>
#include <sys/wait.h>

#include <algorithm>
#include <system_error>
#include <thread>

#include "base/descriptor.hpp"
#include "base/spawn.hpp"

namespace clus::runner {
namespace {

Descriptor memory_file(const std::string& text) {
  Descriptor file(::memfd_create("tool", MFD_CLOEXEC));
  if (!file || ::pwrite(*file, text.data(), text.size(), 0) != std::ssize(text))
    throw std::system_error(errno, std::generic_category(), "memfd_create");
  return file;
}

std::string end_of_file(const Descriptor& file) {
  std::string text(kToolOutputBytes, '\0');
  const off_t from = std::max<off_t>(::lseek(*file, 0, SEEK_END) - std::ssize(text), 0);
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(::pread(*file, text.data(), text.size(), from), 0)));
  return text;
}

// Returns whether the child has exited. Does not reap the child, so that its ID cannot be reused before the kill.
bool has_exited(pid_t child) {
  siginfo_t ended{};
  return ::waitid(P_PID, static_cast<id_t>(child), &ended, WEXITED | WNOWAIT | WNOHANG) != 0 || ended.si_pid != 0;
}

}  // namespace

ToolResult run_tool(const ToolCall& call, const std::stop_token& token) {
  const Descriptor input = memory_file(call.input), output = memory_file({});
  const Spawned child = spawn_program(call.arguments, {.environment = call.environment,
                                                       .streams = {*input, *output, *output},
                                                       .leads = SpawnOptions::Leads::Session,
                                                       .ends_with_thread = true});
  if (child.id == 0) throw std::system_error(child.failure.code, std::generic_category(), call.arguments.at(0));
  ToolResult result;
  const auto deadline = std::chrono::steady_clock::now() + call.limit;
  while (!has_exited(child.id) && !token.stop_requested() && !result.has_timed_out) {
    result.has_timed_out = std::chrono::steady_clock::now() >= deadline;
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  ::kill(-child.id, SIGKILL);
  if (int status = 0; TEMP_FAILURE_RETRY(::waitpid(child.id, &status, 0)) > 0 && WIFEXITED(status))
    result.exit_status = WEXITSTATUS(status);
  result.output = end_of_file(output);
  return result;
}

}  // namespace clus::runner

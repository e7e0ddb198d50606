#pragma once
// An Agent is a program that a test fixture runs in the background, on a simulated computer.
//
// `clusctl __agent` runs the program as `clusctl exec` would. clusctl creates a file, the lifeline, when the program
// has started. It kills the program and its descendants when that file is deleted or this process exits. Not
// thread-safe.
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace clus::launch {

class BackgroundProcess;

inline constexpr int kKilledStatus = 137;  // exit status of a killed program: 128 + SIGKILL, also on Windows

class Agent {
 public:
  // `files` is the UTF-8 path prefix for two files: FILES.runs, whose deletion stops the program, and FILES.log, which
  // gets its output.
  explicit Agent(const std::string& files);
  ~Agent();

  // Starts the program and waits until it runs, so that any later simulated power loss affects the program. Call this
  // once, before the other methods. Fails with InvalidParameter and clusctl's error message.
  Status start(const std::string& clusctl, const std::string& computer, const std::vector<std::string>& command);

  // Returns the program's exit status, or nullopt while the program runs.
  std::optional<std::uint32_t> exit_status();

  // Returns the last MiB of the program's combined standard output and standard error.
  std::string output() const;

  // Kills the program and its descendants, and waits until they have ended.
  void stop();

 private:
  const std::string lifeline_;
  const std::filesystem::path output_;
  std::unique_ptr<BackgroundProcess> process_;
  std::optional<std::uint32_t> exit_status_;
};

}  // namespace clus::launch

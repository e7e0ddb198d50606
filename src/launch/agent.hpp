#pragma once
// A program that a fixture runs in the background, on a simulated computer.
//
// `clusctl __agent` runs it as `clusctl exec` would. The two sides share one file, the lifeline: clusctl creates it when
// the program has started, and kills the program and its descendants when the file or this process is gone.
// Threads: one at a time.
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace clus::launch {

class BackgroundProcess;

inline constexpr int kKilledStatus = 137;  // as after SIGKILL, on every system

class Agent {
 public:
  // `files` is a path in UTF-8, to which it appends the extensions of its files.
  explicit Agent(const std::string& files);
  ~Agent();

  // Returns when the program has started, so that it sees every later power loss. Call it once, before the others.
  // Fails with InvalidParameter and the message of clusctl.
  Status start(const std::string& clusctl, const std::string& computer, const std::vector<std::string>& command);

  // Returns nothing while it runs.
  std::optional<std::uint32_t> exit_status();

  // Returns the last MiB of its standard output and standard error.
  std::string output() const;

  // Returns when the program and its descendants have ended.
  void stop();

 private:
  const std::string lifeline_;
  const std::filesystem::path output_;
  std::unique_ptr<BackgroundProcess> process_;
  std::optional<std::uint32_t> exit_status_;
};

}  // namespace clus::launch

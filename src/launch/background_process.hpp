#pragma once
// Runs a test's background program as a child process, on POSIX and Windows.
//
// Not thread-safe. Destroying a BackgroundProcess kills the process only on Windows.
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace clus::launch {

// A child process that can be polled for its exit status, or killed. Call neither method after poll() has returned a
// status, because the system reuses process IDs.
class BackgroundProcess {
 public:
  virtual ~BackgroundProcess() = default;
  virtual std::optional<std::uint32_t> poll() = 0;
  virtual void kill() = 0;
};

// Starts a program, given by its full path, with no input and with all output redirected to the file `output`. On
// failure, returns null and sets `error`.
std::unique_ptr<BackgroundProcess> start_in_background(const std::vector<std::string>& words,
                                                       const std::filesystem::path& output, std::error_code& error);

}  // namespace clus::launch

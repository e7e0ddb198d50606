#pragma once
// What an Agent asks of the system.
//
// The Agent owns the object, and calls it from one thread at a time. Destroying it ends the process only on Windows.
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace clus::launch {

// Call neither function once poll() has returned a status, because the system reuses process IDs.
class BackgroundProcess {
 public:
  virtual ~BackgroundProcess() = default;
  virtual std::optional<std::uint32_t> poll() = 0;
  virtual void kill() = 0;
};

// Starts a program by its full path, without input and with all its output in a file. Returns null with an error.
std::unique_ptr<BackgroundProcess> start_in_background(const std::vector<std::string>& words,
                                                       const std::filesystem::path& output, std::error_code& error);

}  // namespace clus::launch

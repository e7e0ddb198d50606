#pragma once
// The drivers of applications, units and agents, with what they share on a machine. May be used from several threads.
#include <filesystem>
#include <memory>

#include "runner/driver.hpp"
#include "runner/grant.hpp"

namespace clus::runner {

class Processes {
 public:
  virtual ~Processes() = default;  // after its drivers

  // For the grant of an application, a service or a script.
  virtual std::unique_ptr<Driver> drive(const Grant& grant, Voice voice) = 0;
};

struct ProcessFolders {
  std::filesystem::path run, logs;  // both exist, and are root's
};

// To be called by the main thread, before the process has other threads or any socket. Throws.
std::unique_ptr<Processes> open_processes(const ProcessFolders& folders);

}  // namespace clus::runner

#pragma once
// The drivers of applications, units and agents, with what they share on a machine. May be used from several threads.
#include <filesystem>
#include <memory>
#include <optional>

#include "base/clock.hpp"
#include "runner/driver.hpp"
#include "runner/grant.hpp"
#include "runner/processes/timing.hpp"

namespace clus::runner {

class Processes {
 public:
  virtual ~Processes() = default;  // after its drivers

  // For the grant of an application, a service or a script. `timing` outlives the driver.
  virtual std::unique_ptr<Driver> drive(const Grant& grant, Voice voice, const Timing& timing) = 0;

  // Returns what Grant::lingers has to be, which for a unit depends on its file. Nothing: systemd is busy, so ask again.
  // It returns soon, and is for one thread.
  virtual std::optional<bool> lingers(const Grant& grant) = 0;
};

struct ProcessFolders {
  std::filesystem::path run, logs;  // both exist, and are root's
};

// How long Terminate waits for the `stop` of an agent before it kills the agent's processes.
constexpr Millis kAgentGrace_ms = 20'000;

// Ends the units that a killed runner has left, so no other runner may use the folders. From now on the process must
// not call waitpid(-1): the drivers wait for their own children. It also claims precedence.hpp. Throws.
std::unique_ptr<Processes> open_processes(const ProcessFolders& folders, Millis agent_grace_ms = kAgentGrace_ms);

}  // namespace clus::runner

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

struct AgentState {
  std::optional<bool> runs{};  // nothing: the agent has not said so for certain
  std::string trouble{};       // why not, in whole sentences
  bool is_unknown = false;     // it has failed, and not just because it cannot work on this machine
  bool has_timed_out = false;
  bool owes_stop = false;  // under its lock, if perhaps for a resource that was deleted since
};

class Processes {
 public:
  virtual ~Processes() = default;  // after its drivers

  // For the grant of an application, a service or a script. `timing` outlives the driver.
  virtual std::unique_ptr<Driver> drive(const Grant& grant, Voice voice, const Timing& timing) = 0;

  // Asks the agent of a ScriptGrant whether its resource runs, and changes nothing. One that does not linger never
  // runs: it ends with its processes, so only a stale file could say otherwise. It returns when the agent is dead,
  // which on a hung disk may be long after the timeout.
  virtual AgentState probe(const Grant& grant, Millis timeout_ms, const std::stop_token& token) = 0;

  // Returns whether the agent of a lock is in an action, even one that an earlier runner began.
  virtual bool has_running_action(const std::string& lock) = 0;

  // Forgets the stop that an agent owes. No driver may have its lock.
  virtual void forget_stop(const std::string& lock) = 0;

  // Does so for the lock of an agent or a unit that has no grant any more, when root has confirmed its stop. It returns
  // soon, and fails if a process of the agent has not exited, or the unit is active.
  virtual Outcome write_off(const std::string& lock) = 0;

  // Returns what Grant::lingers has to be, which for a unit depends on its file. Nothing: systemd is busy, so ask again.
  // It returns soon, and is for one thread.
  virtual std::optional<bool> lingers(const Grant& grant) = 0;

  // Ensures that an unmount reaches every process of clusapi, or says why it would not. Nothing: systemd is busy, so ask
  // again. The call returns soon, and is for the thread of lingers().
  virtual std::optional<Outcome> prepare_unmounts() = 0;
};

struct ProcessFolders {
  std::filesystem::path run, logs;  // both exist, and are root's
  std::string boot{};
};

// How long Terminate waits for the `stop` of an agent that ends with its processes, before it kills them.
constexpr Millis kAgentGrace_ms = 20'000;

// Ends the units that a killed runner has left, so no other runner may use the folders. From now on the process must
// not call waitpid(-1): the drivers wait for their own children. It also claims precedence.hpp. Throws.
std::unique_ptr<Processes> open_processes(const ProcessFolders& folders, Millis agent_grace_ms = kAgentGrace_ms);

}  // namespace clus::runner

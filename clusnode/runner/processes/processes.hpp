#pragma once
// Creates the drivers of applications, systemd units and OCF resource agents, and holds the state that they share on a
// machine. May be used from several threads.
#include <filesystem>
#include <memory>
#include <optional>

#include "base/clock.hpp"
#include "runner/driver.hpp"
#include "runner/grant.hpp"
#include "runner/processes/timing.hpp"

namespace clus::runner {

struct AgentState {
  std::optional<bool> runs{};  // whether the resource is running; unset if the agent gave no clear answer
  std::string trouble{};       // why the agent gave no clear answer, in whole sentences

  // The resource requires fencing and may be running: its probe failed, and not just because the agent cannot work
  // here.
  bool is_unknown = false;
  bool has_timed_out = false;
  // A stop of this agent began on this machine and has not succeeded, perhaps for a resource that was deleted since.
  bool owes_stop = false;
};

class Processes {
 public:
  virtual ~Processes() = default;  // destroy all its drivers first

  // Creates the driver for an application, a unit or an agent. `timing` must outlive the driver.
  virtual std::unique_ptr<Driver> drive(const Grant& grant, Voice voice, const Timing& timing) = 0;

  // Runs an agent's "monitor" action to find out whether its resource is running here, without changing it. An agent
  // that needs no fencing is never reported as running: its resource ends with its processes, so only a stale file
  // could say otherwise. Returns only when the action has exited, which on a hung disk may be long after the timeout.
  virtual AgentState probe(const Grant& grant, Millis timeout_ms, const std::stop_token& token) = 0;

  // Returns whether the agent with this lock is running an action, or the unit is starting, even for an earlier runner.
  // Does not see probe(), or a resource that needs no fencing. Returns soon, and must be called from the same thread as
  // prepare_lingering().
  virtual bool has_running_action(const std::string& lock) = 0;

  // Clears the record of an agent's unconfirmed stop. No driver may be using the lock.
  virtual void forget_stop(const std::string& lock) = 0;

  // Applies root's stop confirmation to an agent or unit that is no longer in the allowlist: kills the agent's
  // processes, and clears the record of its unconfirmed stop. Returns soon; fails if a process remains, or the unit is
  // active.
  virtual Outcome write_off(const std::string& lock) = 0;

  // Ensures that this machine can stop a resource that requires fencing, or returns why it could not: an unmount must
  // propagate to the mount namespaces of clusapi's own processes, and an agent needs a cgroup. Returns nothing if
  // systemd is busy; ask again later. Returns soon, and must always be called from the same thread.
  virtual std::optional<Outcome> prepare_lingering(const Grant& grant) = 0;
};

struct ProcessFolders {
  std::filesystem::path run, logs;  // folders for state and log files; both must exist and belong to root
  std::string boot{};
};

// How long Terminate waits for the "stop" action of an agent that needs no fencing, before it kills the agent's
// processes.
constexpr Millis kAgentGrace_ms = 20'000;

// Creates the machine's Processes, and protects this process by claim_precedence(). Kills the units that a killed
// runner has left, unless they require fencing, so no other runner may be using the folders. Afterwards the process
// must not call waitpid(-1), because the drivers reap their own children. May throw.
std::unique_ptr<Processes> open_processes(const ProcessFolders& folders, Millis agent_grace_ms = kAgentGrace_ms);

}  // namespace clus::runner

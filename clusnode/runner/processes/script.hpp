#pragma once
// The driver of Generic Script resources, which are OCF resource agents. All actions from a start to the next stop run
// in one cgroup or PID namespace. The driver runs the actions, and core/agent_rules.hpp chooses them.
#include <filesystem>
#include <memory>

#include "base/clock.hpp"
#include "runner/driver.hpp"
#include "runner/grant.hpp"
#include "runner/processes/agent_notes.hpp"
#include "runner/processes/output.hpp"
#include "runner/processes/processes.hpp"
#include "runner/processes/timing.hpp"

namespace clus::runner::processes {

struct ScriptGround {
  Logs& logs;
  std::filesystem::path notes;  // folder for the files that record each agent's processes and unconfirmed stops
  std::string boot;
  Millis grace_ms = 0;

  AgentNotes notes_of(const std::string& lock, const std::string& resource_id = {}) const {
    return {notes, boot, lock, resource_id};
  }
};

std::unique_ptr<Driver> drive_script(const Grant& grant, const Timing& timing, const ScriptGround& ground);

AgentState probe_script(const Grant& grant, Millis timeout_ms, const ScriptGround& ground,
                        const std::stop_token& token);

}  // namespace clus::runner::processes

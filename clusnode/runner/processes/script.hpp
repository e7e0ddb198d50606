#pragma once
// Generic Script: an OCF agent, whose actions share their processes from a start to the next stop.
// The driver runs the actions, and core/agent_rules.hpp chooses them.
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
  std::filesystem::path notes;  // a folder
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

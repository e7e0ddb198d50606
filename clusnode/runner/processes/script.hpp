#pragma once
// Generic Script: an OCF agent, whose actions share their processes from a start to the next stop.
// The driver runs the actions, and core/agent_rules.hpp chooses them.
#include <filesystem>
#include <memory>

#include "base/clock.hpp"
#include "runner/driver.hpp"
#include "runner/grant.hpp"
#include "runner/processes/output.hpp"
#include "runner/processes/processes.hpp"
#include "runner/processes/timing.hpp"

namespace clus::runner::processes {

struct ScriptGround {
  Logs& logs;
  std::filesystem::path notes;  // the folder of AgentNotes
  Millis grace_ms = 0;
};

std::unique_ptr<Driver> drive_script(const Grant& grant, const Timing& timing, const ScriptGround& ground);

Outcome stop_stray_script(const Grant& grant, Millis timeout_ms, const ScriptGround& ground,
                          const std::stop_token& token);

AgentState probe_script(const Grant& grant, Millis timeout_ms, const ScriptGround& ground,
                        const std::stop_token& token);

}  // namespace clus::runner::processes

#pragma once
// What the commands share that perform a task of management/tasks.
#include "command.hpp"
#include "tasks/task.hpp"

namespace clusctl {

namespace tasks = clus::tasks;

// The option --windows-defaults. `effect` completes "as Microsoft's cmdlet does, ...".
Option windows_defaults_option(const std::string& effect);
tasks::Defaults defaults_asked_for(const Call& call);

// Returns those of --ip. A wrong one is a usage error.
std::vector<std::string> addresses_asked_for(const Call& call);

// It prints the task's warnings.
tasks::Caller task_caller();

}  // namespace clusctl

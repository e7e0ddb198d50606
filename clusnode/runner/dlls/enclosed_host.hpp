#pragma once
// Starts resource hosts so that the kernel kills them, and every process that their DLLs started, when the runner ends.
#include <string>

#include "host/process.hpp"
#include "runner/processes/output.hpp"

namespace clus::runner {

// Returns a function that starts resource hosts as root, each in its own PID namespace. Their output goes to the log
// `log_name`.
host::Starter enclosing_starter(processes::Logs& logs, const std::string& log_name);

}  // namespace clus::runner

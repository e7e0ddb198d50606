#pragma once
// Hosts that the kernel kills with the runner, with all that their DLLs have started.
#include <string>

#include "host/process.hpp"
#include "runner/processes/output.hpp"

namespace clus::runner {

// They run as root. What they print goes to the log of this name.
host::Starter enclosing_starter(processes::Logs& logs, const std::string& log_name);

}  // namespace clus::runner

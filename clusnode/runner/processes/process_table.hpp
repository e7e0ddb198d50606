#pragma once
// Reads the state of the machine's processes from /proc. It keeps nothing, and may be used from any thread.
#include <sys/types.h>

#include <optional>
#include <string>
#include <vector>

namespace clus::runner::processes {

struct ProcessStatus {
  char state = 0;  // as ps shows it
  pid_t group = 0, session = 0;
  std::string began{};  // tells it from a later process with the same id
};

// Returns nothing for a process that has exited, also if it is not reaped yet.
std::optional<ProcessStatus> status_of_process(const std::string& id);

// Returns the processes of a session that have not exited.
std::vector<ProcessStatus> processes_in_session(pid_t session);

}  // namespace clus::runner::processes

#pragma once
// Reads the state of the machine's processes from /proc. Keeps no state, and may be used from any thread.
#include <sys/types.h>

#include <optional>
#include <string>
#include <vector>

namespace clus::runner::processes {

struct ProcessStatus {
  char state = 0;  // the state letter that ps shows, such as 'D'
  pid_t group = 0, session = 0;
  std::string began{};  // start time, which distinguishes the process from a later one with the same ID
};

// Returns the status of a process, or nothing if it has exited, even if it is not reaped yet.
std::optional<ProcessStatus> status_of_process(const std::string& id);

// Returns the processes of a session that have not exited.
std::vector<ProcessStatus> processes_in_session(pid_t session);

}  // namespace clus::runner::processes

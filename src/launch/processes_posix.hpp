#pragma once
// Finds the descendants of a test by their environment, which survives a new session or the loss of the parent process.
#include <sys/types.h>

#include <string>
#include <vector>

namespace clus::launch {

// Returns the IDs of the other processes whose /proc/PID/environ contains one of the strings in `marks`. To match a
// whole variable, enclose the string in null characters.
std::vector<pid_t> processes_marked_by(const std::vector<std::string>& marks);

}  // namespace clus::launch

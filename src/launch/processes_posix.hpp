#pragma once
// Finds the descendants of a test by their environment, which survives a new session or the loss of the parent process.
#include <sys/types.h>

#include <string>
#include <vector>

namespace clus::launch {

// Returns the IDs of the other processes whose /proc/PID/environ contains one of the strings in `marks`. To match a
// whole variable, enclose the string in null characters.
std::vector<pid_t> processes_marked_by(const std::vector<std::string>& marks);

// Kills the process `root`, the processes that have `mark` in their environment, and the descendants of both. Stops all
// of them first, so that none can react to the end of another. Returns when they have released their files and locks,
// or after ten seconds. Does not reap `root`, which may be 0 for none.
void kill_tree(pid_t root, const std::string& mark);

}  // namespace clus::launch

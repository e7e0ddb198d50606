#pragma once
// Finds the descendants of a test by their environment, which they keep when they leave its session or lose their parent.
#include <sys/types.h>

#include <string>
#include <vector>

namespace clus::launch {

// Returns the other processes that started with one of these strings in their environment. A null character precedes
// and follows each variable.
std::vector<pid_t> processes_marked_by(const std::vector<std::string>& marks);

}  // namespace clus::launch

#pragma once
// The namespaces of a resource. It has its own processes and /proc, and shares all other mounts with the machine.
#include <functional>
#include <string>

#include "runner/processes/failures.hpp"

namespace clus::runner::processes {

// Moves the calling thread, for good. Its next child is process 1 there. An empty name is that of the machine.
void enter_namespaces(const std::string& host_name);

// Returns what that child has to do before others come. It only makes system calls, and fails with errno.
std::function<bool()> proc_mounter();

Failure refused_namespaces(const std::string& what, int code);

}  // namespace clus::runner::processes

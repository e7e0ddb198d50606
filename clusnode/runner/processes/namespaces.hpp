#pragma once
// Sets up the Linux namespaces of a resource. The resource gets its own process IDs and /proc, and shares all other
// mounts with the machine.
#include <functional>
#include <string>

#include "runner/processes/failures.hpp"

namespace clus::runner::processes {

// Moves the calling thread into new namespaces for good. The thread's next child becomes process 1 of the new PID
// namespace. An empty `host_name` keeps the machine's.
void enter_namespaces(const std::string& host_name);

// Returns the function by which process 1 of a new namespace mounts /proc, before any other process starts there. The
// function only makes system calls, and sets errno on failure.
std::function<bool()> proc_mounter();

Failure refused_namespaces(const std::string& what, int code);

}  // namespace clus::runner::processes

#pragma once
// The runner's child process, which holds one lease (a "shift") from its acquisition to its end. The process first
// begins to stop the resources that the previous lease has left behind.
#include "node/host/files.hpp"
#include "node/runner/armed_device.hpp"

namespace clus::node {

// Acquires a lease and runs resources until the lease ends, then exits the process without joining threads. With
// `only_stops`, just stops what the previous lease has left running. The caller must be single-threaded, with SIGTERM
// and SIGINT blocked; either signal causes a graceful stop. Throws if the setup fails.
[[noreturn]] void work_shift(const Files& files, const ArmedDevice& armed, bool only_stops);

}  // namespace clus::node

#pragma once
// One shift, from its opening to its end, as the one job of a process. The process first begins to stop the resources
// that the previous shift has left.
#include "node/host/files.hpp"
#include "node/runner/armed_device.hpp"

namespace clus::node {

// Never returns: it ends the process, without waiting for threads. The process has no other thread yet, and has SIGTERM
// and SIGINT blocked. They end the shift in order. Throws if it cannot begin. With `only_stops`, the process stops what
// the previous shift has left, and opens no shift.
[[noreturn]] void work_shift(const Files& files, const ArmedDevice& armed, bool only_stops);

}  // namespace clus::node

#pragma once
#include <sys/types.h>

namespace clusctl::sandbox {

// Lets the programs in the network namespace of this process bind the ports below 1024. The process outside does that,
// so nothing inside needs a capability. If the system refuses, those ports stay closed.
void open_low_ports(pid_t inside);

}  // namespace clusctl::sandbox

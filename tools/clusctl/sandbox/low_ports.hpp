#pragma once
#include <sys/types.h>

namespace clusctl::sandbox {

// Lets programs in the network namespace of process `inside` bind ports below 1024. Called from outside the sandbox, so
// that nothing inside needs a capability. If the system refuses, those ports stay privileged.
void open_low_ports(pid_t inside);

}  // namespace clusctl::sandbox

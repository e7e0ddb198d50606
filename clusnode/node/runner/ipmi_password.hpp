#pragma once
// Keeps IPMI passwords off command lines. fence_ipmilan passes its password to ipmitool as an argument, which every
// user can read. So the agent gets no password and calls clusnode as its ipmitool, which runs the real one with the
// password in the environment.
#include <vector>

#include "runner/permissions/fence_file.hpp"

namespace clus::node {

// Moves an IPMI device's password from its options into `environment`, and makes the agent call this program as
// ipmitool. Returns other devices unchanged.
runner::FenceDevice move_ipmi_password(runner::FenceDevice device, std::vector<std::string>& environment);

// Replaces this process with ipmitool if an IPMI fence agent has started it as its ipmitool. Otherwise just returns.
void become_ipmitool_if_asked(char** arguments);

}  // namespace clus::node

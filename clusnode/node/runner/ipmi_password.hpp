#pragma once
// fence_ipmilan gives its password to ipmitool as an argument, which every user can read. So the agent gets no
// password, and calls this program in place of ipmitool, which is then told to take it from the environment.
#include <vector>

#include "runner/permissions/fence_file.hpp"

namespace clus::node {

// Returns the device unchanged if it has another agent.
runner::FenceDevice move_ipmi_password(runner::FenceDevice device, std::vector<std::string>& environment);

// Returns only if no such agent has started this process.
void become_ipmitool_if_asked(char** arguments);

}  // namespace clus::node

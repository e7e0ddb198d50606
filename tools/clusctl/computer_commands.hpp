#pragma once
// clusctl computer: simulated computers, with or without a cluster. docs/reference/computers.md
#include <vector>

#include "command.hpp"

namespace clusctl {

std::vector<Command> computer_commands();

}  // namespace clusctl

#pragma once
// The commands `wait ...`, which change nothing and return when something has a state.
#include <vector>

#include "command.hpp"

namespace clusctl {

std::vector<Command> wait_commands();

}  // namespace clusctl

#pragma once
// The `clusctl wait` commands, which block until an object reaches a state.
#include <vector>

#include "command.hpp"

namespace clusctl {

std::vector<Command> wait_commands();

}  // namespace clusctl

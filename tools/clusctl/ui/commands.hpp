#pragma once
// The command `ui`.
#include <vector>

#include "../command.hpp"

namespace clusctl {

std::vector<Command> ui_commands();

}  // namespace clusctl

#pragma once
// The command `clusctl ui`, which serves the web UI.
#include <vector>

#include "../command.hpp"

namespace clusctl {

std::vector<Command> ui_commands();

}  // namespace clusctl

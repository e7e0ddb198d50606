#pragma once
// The options of `group create`, which adds an empty group, a role or a virtual machine.
#include <vector>

#include "command.hpp"

namespace clusctl {

// Returns the options with those of a role behind them.
std::vector<Option> with_role_options(std::vector<Option> options);

}  // namespace clusctl

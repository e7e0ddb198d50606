#pragma once
// The command `health`, which is a monitoring plug-in. docs/operations/monitoring.md
#include <vector>

#include "command.hpp"

namespace clusctl {

inline constexpr char kHealthWord[] = "health";
inline constexpr int kHealthUnknown = 3;  // its exit status for every failure, wrong usage included

std::vector<Command> health_commands();

}  // namespace clusctl

#pragma once
// The command `health`, which is a monitoring plug-in. docs/operations/monitoring.md
#include <vector>

#include "command.hpp"

namespace clusctl {

inline constexpr char kHealthWord[] = "health";
inline constexpr int kHealthUnknown = 3;  // its exit status for every failure, wrong usage included

// A monitoring system reads only standard output. Returns the exit status.
int print_unknown_health(const std::string& why);

std::vector<Command> health_commands();

}  // namespace clusctl

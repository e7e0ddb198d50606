#pragma once
#include "command.hpp"

namespace clusctl {

// The hidden command that management/preload/power_posix.c runs in place of a shutdown program.
Command power_command();

}  // namespace clusctl

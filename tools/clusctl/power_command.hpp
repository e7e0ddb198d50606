#pragma once
#include "command.hpp"

namespace clusctl {

// The hidden command that management/preload/power_posix.c runs in place of a program. Its verbs:
//   reboot, off, other          what a shutdown program of Linux was to do
//   windows PROGRAM WORD...     a program that is a part of Windows
//   foreign PROGRAM WORD...     any other program that WSL would pass to Windows
Command power_command();

// Acts as an administrator's command. An empty name means the computer of this process. Throws a Failure for a real one.
void shut_down_simulated(const std::string& name, bool reboots);

}  // namespace clusctl

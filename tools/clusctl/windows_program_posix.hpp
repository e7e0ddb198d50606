#pragma once
// Guards the real machine against a Windows program that a Linux process starts under WSL. Our hooks cannot load into
// such a program, so the decision rests on its command line:
//
// - shutdown.exe acts on a simulated computer instead.
// - In a simulated remote session, programs that change the system are refused (preload/portable/windows_programs.hpp).
// - A shell's command line is refused if it contains a shutdown or such a refused program.
// - Anything else runs, and is recorded as running outside the simulation unless CLUSAPI_ALLOW_ON_HOST lists it.
#include <string>
#include <vector>

namespace clusctl {

// Simulates, refuses or executes a Windows program. `words` is its path and arguments. Does not return if it executes.
int guard_windows_program(std::vector<std::string> words, bool is_part_of_windows);

}  // namespace clusctl

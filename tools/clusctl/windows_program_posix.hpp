#pragma once
// Guards a Windows program that a Linux process starts, as WSL allows. No hook follows it there, so its command line
// decides:
//
// - shutdown.exe acts on a simulated computer instead.
// - A program that changes the system is refused in a session, by the lists of preload/portable/windows_programs.hpp.
// - The command line of a shell is searched for both, and is refused as a whole.
// - All else runs, and is recorded as a gap.
#include <string>
#include <vector>

namespace clusctl {

// `words` begins with the path of the program. If the program may run, it replaces this process.
int guard_windows_program(std::vector<std::string> words, bool is_part_of_windows);

}  // namespace clusctl

#pragma once
// The places where the programs of a test have left the simulation. `run`, `explore` and the fixtures end with one
// advisory for each kind, because a program may hide its own errors.
//
// A gap is the empty file gaps/KIND/NAME in the state folder, so any process records one without a lock and without the
// library. %XX in a name stands for a byte. The other writers are management/preload and powershell/src/Startup/Gaps.cs.
// Errors of the file system are silent. Threads: any.
#include <array>
#include <set>
#include <string>

namespace clus::launch {

enum class Gap {
  Missing,    // "missing": a command, or another part of Windows, that is not simulated
  Changed,    // "changed": a command with which a program on a node has changed the host
  Unguarded,  // "unguarded": a program that WSL has passed to Windows
  Desktop,    // "desktop": the ID of a Windows PowerShell, until it imports our module
  Supplied    // "supplied": a command, module or drive that a script has looked for, and that only we supply
};
inline constexpr std::array kGaps{Gap::Missing, Gap::Changed, Gap::Unguarded, Gap::Desktop, Gap::Supplied};

// Does nothing without a state folder.
void note_gap(const std::string& state_dir, Gap kind, const std::string& name);
std::set<std::string> read_gaps(const std::string& state_dir, Gap kind);
void clear_gaps(const std::string& state_dir);

// Returns the text of the advisory. There must be at least one name.
std::string describe_gaps(Gap kind, const std::set<std::string>& names);

}  // namespace clus::launch

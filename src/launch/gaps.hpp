#pragma once
// Records "gaps": cases in which a program under test used something that the simulation does not cover. `clusctl run`,
// `clusctl explore` and the fixtures finish with one advisory per kind of gap, because a program may hide its own
// errors.
//
// A gap is stored as the empty file gaps/KIND/NAME in the state folder, so any process can record a gap without a lock
// and without the library. %XX in a name encodes a byte. management/preload and powershell/src/Startup/Gaps.cs also
// write these files. File system errors are ignored. Thread-safe.
#include <array>
#include <set>
#include <string>

namespace clus::launch {

enum class Gap {
  Missing,    // "missing": a command, or another part of Windows, that is not simulated
  Changed,    // "changed": a command with which a program on a simulated node changed the real machine
  Unguarded,  // "unguarded": a Windows program that was started from WSL, outside the simulation
  Desktop,    // "desktop": the process ID of a Windows PowerShell that has not imported our module
  Supplied    // "supplied": a command, module or drive that a script tested for, and that only clusapi provides
};
inline constexpr std::array kGaps{Gap::Missing, Gap::Changed, Gap::Unguarded, Gap::Desktop, Gap::Supplied};

// Records that a program used `name`, which the simulation does not cover. Does nothing if `state_dir` does not exist.
void note_gap(const std::string& state_dir, Gap kind, const std::string& name);
std::set<std::string> read_gaps(const std::string& state_dir, Gap kind);
void clear_gaps(const std::string& state_dir);

// Returns the advisory that is shown to the user for gaps of one kind. `names` must not be empty.
std::string describe_gaps(Gap kind, const std::set<std::string>& names);

}  // namespace clus::launch

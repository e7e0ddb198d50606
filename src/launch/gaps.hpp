#pragma once
// Records "gaps": cases in which a program under test used something that the simulation does not cover. A program may
// hide the resulting errors, so `clusctl run`, `clusctl explore` and the test fixtures warn about gaps at the end.
//
// A gap is stored as the empty file gaps/KIND/NAME in the state folder, so any process can record a gap without a lock
// and without the library. %XX in a name encodes a byte. management/preload and powershell/src/Startup/Gaps.cs also
// write these files. File system errors are ignored. Thread-safe.
#include <array>
#include <set>
#include <string>

namespace clus::launch {

enum class Gap {
  Missing,  // a program used a command, or another part of Windows, that is not simulated
  Desktop,  // Windows PowerShell ran without importing our module; recorded by process ID
  Supplied  // a script checked whether a command, module or drive exists, and found clusapi's simulated one
};
inline constexpr std::array kGaps{Gap::Missing, Gap::Desktop, Gap::Supplied};

// Records that a program used `name`, which the simulation does not cover. Does nothing if `state_dir` does not exist.
void note_gap(const std::string& state_dir, Gap kind, const std::string& name);
std::set<std::string> read_gaps(const std::string& state_dir, Gap kind);
void clear_gaps(const std::string& state_dir);

// Returns the warning that tells the user which unsimulated features, `names`, a test used. `names` must not be empty.
std::string describe_gaps(Gap kind, const std::set<std::string>& names);

}  // namespace clus::launch

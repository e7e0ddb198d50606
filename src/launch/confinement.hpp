#pragma once
// Decides which paths a confined process may change. A process is confined if it runs on a simulated computer, or under
// `clusctl explore`.
//
// The paths reach the process in an environment variable, one per line, each after a letter from Access. On Linux, the
// kernel enforces them (management/preload/confine_posix.h). PowerShell also checks the paths of its cmdlets against
// them (powershell/src/Startup/Guard/WritablePaths.cs), which is the only check on Windows. Strings are UTF-8.
#include <string>
#include <vector>

#include "base/result.hpp"

namespace clus::launch {

inline constexpr char kPathsVariable[] = "CLUSCTL_WRITABLE_PATHS";

// Set in every process of `run --as`, `exec` and `explore`. kApplied means that the kernel already confines the
// process. With kPending, the preloaded library does so when the process starts.
inline constexpr char kConfinedVariable[] = "CLUSCTL_CONFINED", kApplied[] = "applied", kPending[] = "pending";

enum class Access : char {
  ChosenByUser = 'u',  // full access, which the confined process passes on to its own sessions and agents
  Full = 'f',
  NoDeletion = 'n',
  Temporary = 't',  // full access; the folder becomes the process's temporary folder
  Runtime = 'r',    // full access to a folder that Wine needs; not listed to the user
  Shared = 's',     // full access to a folder that the .NET programs of all users share; not listed to the user
  Log = 'l'         // write access to a file of the library; not listed to the user
};

struct Confinement {
  enum class Of { Session, Program, Exploration };

  Of of = Of::Program;
  std::string state_folder, temporary_folder;
  std::vector<std::string> chosen{};  // the paths of --writable, or of a fixture's option
  std::vector<std::string> logs{};    // the library's log and trace files
};

// Returns the value of kPathsVariable, which begins with the state folder. Fails with InvalidParameter if a chosen path does not exist.
Result<std::string> list_writable_paths(const Confinement& confinement);

// Returns one line that says which paths a process with this value of kPathsVariable may change.
std::string describe_writable_paths(const std::string& paths);

}  // namespace clus::launch

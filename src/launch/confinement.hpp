#pragma once
// Decides which changes of a confined process are kept. A process is confined if it runs on a simulated computer, or
// under `clusctl explore`.
//
// The *kept paths* reach the process in an environment variable, one per line, each after a letter from Access. On
// Linux, the kernel denies changes elsewhere (management/preload/confine_posix.h), and the preloaded library lets them
// succeed in a folder that is discarded (management/preload/private_files_posix.h). PowerShell also checks the paths of
// its cmdlets (powershell/src/Startup/Guard/WritablePaths.cs), which is the only check on Windows. Strings are UTF-8.
#include <string>
#include <vector>

#include "base/result.hpp"

namespace clus::launch {

inline constexpr char kPathsVariable[] = "CLUSCTL_WRITABLE_PATHS";

// Set in every process of `run --as`, `exec` and `explore`. kApplied means that the kernel already confines the
// process. With kPending, the preloaded library does so when the process starts.
inline constexpr char kConfinedVariable[] = "CLUSCTL_CONFINED", kApplied[] = "applied", kPending[] = "pending";

// The path of the program that clusctl has started in confinement. The preloaded library cannot see that start, and needs
// the path to learn whether the program reads files past the hooks. The library then removes the variable.
inline constexpr char kFirstProgramVariable[] = "CLUSCTL_FIRST_PROGRAM";

// The launcher's decision whether a process is *guarded*, and so is refused the commands that change the host: 1 or 0.
// A process for which no launcher has decided is guarded if it has CLUSAPI_COMPUTER_NAME.
inline constexpr char kGuardVariable[] = "CLUSCTL_GUARD";

enum class Access : char {
  ChosenByUser = 'u',  // the confined process passes the path on to its own sessions and agents
  Full = 'f',
  Temporary = 't',  // the folder becomes the process's temporary folder
  Layer = 'o',      // the folder that receives all changes that are not kept
  Shared = 's',     // kept only for a process that cannot use the layer, such as a session
  Log = 'l'         // a file of the library
};

struct Confinement {
  enum class Of { Session, Program, Exploration };

  Of of = Of::Program;
  std::string state_folder;
  std::string own_folder;             // a folder that is deleted at the end, for the temporary folder and the layer
  std::vector<std::string> chosen{};  // the paths of --writable, or of a fixture's option
  std::vector<std::string> logs{};    // the library's log and trace files
};

// Returns the value of kPathsVariable, which begins with the state folder. Fails with InvalidParameter if a chosen path does not exist.
Result<std::string> list_writable_paths(const Confinement& confinement);

// Returns the first path with this access in a value of kPathsVariable, or an empty string.
std::string path_with(Access access, const std::string& paths);

// Returns whether this process is confined.
bool is_confined();

// Returns one line that says what confinement may have denied to a process that has failed, and how to allow that.
std::string describe_writable_paths(const std::string& paths);

}  // namespace clus::launch

#pragma once
// Computes the environment for the programs that a test starts, for `clusctl run` and all test fixtures.
//
// These functions read this process's environment, but do not change it. The caller sets the variables, because Python
// and .NET each keep their own copy of the environment. Strings are UTF-8.
#include <map>
#include <string>
#include <vector>

namespace clus::launch {

// Setting this environment variable to 0 stops fixtures from preloading our libraries into child processes.
inline constexpr char kPreloadVariable[] = "CLUSAPI_PRELOAD";

using Variables = std::map<std::string, std::string>;  // an empty value removes the variable

struct Installation {
  std::string library_folder;  // ends with a separator
  std::string clusctl;         // full path of the clusctl program
};

struct ChildSetup {
  Variables variables;
  std::vector<std::string> warnings;  // features that the programs will lack; none prevents their start

  // Prepends `entry` to a list variable such as PATH, unless the inherited value already contains the entry.
  void prepend(const std::string& name, const std::string& entry);
};

// Returns the environment variables that make child programs load our cluster libraries. On Linux, creates
// `link_folder`, which the caller must not delete while those programs run: another user could recreate the path. On
// Windows, the caller must also inject the preload DLL (management/preload).
ChildSetup prepare_children(const Installation& installation, const std::string& link_folder);

// Returns the environment variables, other than CLUSAPI_COMPUTER_NAME, for a program on a simulated computer.
Variables computer_variables(const std::string& name, const std::string& netbios_name, const std::string& domain);

// Returns the full path of a program, or an empty string if it is not found. Searches PATH for a name without a folder.
std::string locate_program(const std::string& name);

}  // namespace clus::launch

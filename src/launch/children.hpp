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
  std::string library_folder;  // folder of our cluster libraries, with a trailing separator
  std::string clusctl;         // full path of the clusctl program
};

struct ChildSetup {
  Variables variables;
  std::string obstacle;  // why programs would not get our libraries, and so must not start; empty if they will

  // Prepends `entry` to a list variable such as PATH, unless the inherited value already contains the entry.
  void prepend(const std::string& name, const std::string& entry);
};

// Returns the environment variables that make child programs load our cluster libraries. On Linux, fills `link_folder`
// with links to the libraries; keep it while the programs run, or another user could recreate the path. On Windows, the
// caller must also inject clusapi_preload.dll.
ChildSetup prepare_children(const Installation& installation, const std::string& link_folder);

// Returns the environment variables, other than CLUSAPI_COMPUTER_NAME, for a program on a simulated computer.
Variables computer_variables(const std::string& name, const std::string& netbios_name, const std::string& domain);

// Returns the full path of a program, or an empty string if it is not found. Searches PATH for a name without a folder.
std::string locate_program(const std::string& name);

}  // namespace clus::launch

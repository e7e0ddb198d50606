#pragma once
// The environment of the programs that a test starts. `clusctl run` and all fixtures take it from here.
//
// These functions only compute variables, from those of this process. The caller sets them, because Python and .NET
// each keep their own copy of the environment. Strings are UTF-8.
#include <map>
#include <string>
#include <vector>

namespace clus::launch {

// With the value 0, fixtures do not preload.
inline constexpr char kPreloadVariable[] = "CLUSAPI_PRELOAD";

using Variables = std::map<std::string, std::string>;  // an empty value removes the variable

struct Installation {
  std::string library_folder;  // ends with a separator
  std::string clusctl;         // a full path
};

struct ChildSetup {
  Variables variables;
  std::vector<std::string> warnings;  // what the programs will lack; they can start nevertheless

  // Puts an entry first in a list such as PATH, unless the list has it.
  void prepend(const std::string& name, const std::string& entry);
};

// Returns what gives programs our libraries. On Linux it creates `link_folder`, which the caller must not delete while
// such a program runs: another user could create that path again. On Windows the caller also preloads (management/preload).
ChildSetup prepare_children(const Installation& installation, const std::string& link_folder);

// Returns what a program on a simulated computer gets in addition to CLUSAPI_COMPUTER_NAME.
Variables computer_variables(const std::string& name, const std::string& netbios_name, const std::string& domain);

// Returns the full path of a program, searching PATH for a plain name. Empty: there is none.
std::string locate_program(const std::string& name);

}  // namespace clus::launch

#pragma once
// A user of the machine.
#include <sys/types.h>

#include <string>
#include <vector>

namespace clus::runner::processes {

struct Account {
  std::string name{}, home{}, shell{};
  uid_t user = 0;
  gid_t group = 0;
  std::vector<gid_t> groups{};
};

Account find_account(const std::string& name);  // throws a Failure

// Returns all variables that a process of this user begins with.
std::vector<std::string> environment_of(const Account& account);

}  // namespace clus::runner::processes

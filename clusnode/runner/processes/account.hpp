#pragma once
// Looks up the local user account under which a resource runs.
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

Account find_account(const std::string& name);  // throws a Failure if the user does not exist

// Returns the complete initial environment of a process that runs as this user.
std::vector<std::string> environment_of(const Account& account);

}  // namespace clus::runner::processes

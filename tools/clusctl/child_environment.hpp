#pragma once
// Applies src/launch to the environment of this process, which its children inherit. For the main thread.
#include "launch/children.hpp"

namespace clusctl {

// This program, and the library that it has loaded.
clus::launch::Installation own_installation();

// Sets the variables that give the programs of a run our libraries. It restores them, and deletes the folder of links,
// when it ends. A failure is a warning.
class ChildEnvironment {
 public:
  explicit ChildEnvironment(std::string link_folder = {});
  ~ChildEnvironment();
  ChildEnvironment(const ChildEnvironment&) = delete;
  ChildEnvironment& operator=(const ChildEnvironment&) = delete;

 private:
  std::string link_folder_;
  clus::launch::Variables before_;
};

}  // namespace clusctl

#pragma once
// A cgroup below the runner's own. Unlike a PID namespace, it groups a resource's processes without isolating them from
// the machine's other processes.
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "base/descriptor.hpp"
#include "runner/processes/failures.hpp"

namespace clus::runner::processes {

class ControlGroup {
 public:
  // Creates a cgroup. Returns null if the runner cannot, or the kernel lacks cgroup.kill, as before Linux 5.14.
  static std::unique_ptr<ControlGroup> make();

  // Returns why an agent that requires fencing cannot start where make() fails, with the remedy.
  static Failure unavailable();

  // Removes the empty cgroups that killed runners have left.
  static void remove_leftovers();

  explicit ControlGroup(std::filesystem::path folder);
  ~ControlGroup();
  ControlGroup(const ControlGroup&) = delete;
  ControlGroup& operator=(const ControlGroup&) = delete;

  int entrance() const { return *entrance_; }  // descriptor of cgroup.procs; a process joins by writing "0"
  const std::filesystem::path& folder() const { return folder_; }
  std::filesystem::path kill_file() const { return folder_ / "cgroup.kill"; }

  void kill() const;
  bool has_processes() const;
  std::vector<std::string> process_ids() const;  // excludes processes in child cgroups

 private:
  const std::filesystem::path folder_;
  const Descriptor entrance_, kill_;
};

}  // namespace clus::runner::processes

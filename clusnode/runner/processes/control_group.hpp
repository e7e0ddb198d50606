#pragma once
// A cgroup below the runner's own. It holds processes together that see, and are seen by, all others of the machine.
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "base/descriptor.hpp"

namespace clus::runner::processes {

class ControlGroup {
 public:
  // Returns null where the runner cannot make one, or the kernel cannot kill one as a whole, as before Linux 5.14.
  static std::unique_ptr<ControlGroup> make();

  // Removes the empty ones that killed runners have left.
  static void remove_leftovers();

  explicit ControlGroup(std::filesystem::path folder);
  ~ControlGroup();
  ControlGroup(const ControlGroup&) = delete;
  ControlGroup& operator=(const ControlGroup&) = delete;

  int entrance() const { return *entrance_; }  // a process enters by writing "0"
  const std::filesystem::path& folder() const { return folder_; }
  std::filesystem::path kill_file() const { return folder_ / "cgroup.kill"; }

  void kill() const;
  bool has_processes() const;
  std::vector<std::string> process_ids() const;  // without those in cgroups further below

 private:
  const std::filesystem::path folder_;
  const Descriptor entrance_, kill_;
};

}  // namespace clus::runner::processes

#include "runner/processes/control_group.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <cstdlib>
#include <ctime>
#include <fstream>
#include <iterator>
#include <random>
#include <string>
#include <tuple>
#include <vector>

namespace clus::runner::processes {
namespace {

// A cgroup's name is this prefix, its creation time and a random number. The time protects new, still empty cgroups
// from being removed by another runner in the same parent cgroup.
constexpr std::string_view kGroupPrefix = "clusapi-agent-";
constexpr std::time_t kLongestEmpty_s = 60;

bool has_line(const std::filesystem::path& file, const std::string& wanted) {
  std::ifstream lines(file);
  for (std::string line; std::getline(lines, line);)
    if (line == wanted) return true;
  return false;
}

// Returns the folder of this process's cgroup v2, or an empty path if no usual mount point shows it.
std::filesystem::path own_control_group() {
  std::ifstream lines("/proc/self/cgroup");
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("0::")) continue;
    for (const char* mount : {"/sys/fs/cgroup", "/sys/fs/cgroup/unified"})
      if (std::string own = mount + line.substr(3); has_line(own + "/cgroup.procs", std::to_string(::getpid())))
        return own;
  }
  return {};
}

std::vector<std::filesystem::path> groups_below(const std::filesystem::path& group) {
  std::vector<std::filesystem::path> found;
  std::error_code gone;
  for (std::filesystem::directory_iterator each(group, gone), end; !gone && each != end; each.increment(gone))
    if (std::error_code ignored; each->is_directory(ignored)) found.push_back(each->path());
  return found;
}

void remove_group(const std::filesystem::path& group) {
  for (const auto& inner : groups_below(group)) remove_group(inner);
  ::rmdir(group.c_str());
}

bool is_populated(const std::filesystem::path& group) {
  return ::access(group.c_str(), F_OK) == 0 && !has_line(group / "cgroup.events", "populated 0");
}

}  // namespace

std::unique_ptr<ControlGroup> ControlGroup::make() {
  const std::filesystem::path own = own_control_group();
  const std::filesystem::path folder = own / (std::string(kGroupPrefix) + std::to_string(std::time(nullptr)) + '-' +
                                              std::to_string(std::random_device()()));
  if (own.empty() || ::mkdir(folder.c_str(), 0755) != 0) return nullptr;
  auto group = std::make_unique<ControlGroup>(folder);
  return group->entrance_ && group->kill_ ? std::move(group) : nullptr;
}

Failure ControlGroup::unavailable() {
  return {Error::NotSupported,
          "The runner cannot create a cgroup, so a lost lease would kill the agent's processes before its stop. "
          "That needs Linux 5.14, and cgroup v2 mounted writable at /sys/fs/cgroup, also in a container. If the "
          "agent leaves nothing behind when it is killed, allow it with --ends-with-processes."};
}

void ControlGroup::remove_leftovers() {
  for (const auto& group : groups_below(own_control_group())) {
    const std::string name = group.filename();
    if (!name.starts_with(kGroupPrefix)) continue;
    const std::time_t age_s = std::time(nullptr) - std::strtoll(name.c_str() + kGroupPrefix.size(), nullptr, 10);
    if (std::abs(age_s) > kLongestEmpty_s && !is_populated(group)) remove_group(group);
  }
}

ControlGroup::ControlGroup(std::filesystem::path folder)
    : folder_(std::move(folder)),
      entrance_(::open((folder_ / "cgroup.procs").c_str(), O_WRONLY | O_CLOEXEC)),
      kill_(::open(kill_file().c_str(), O_WRONLY | O_CLOEXEC)) {}

ControlGroup::~ControlGroup() { remove_group(folder_); }

void ControlGroup::kill() const { std::ignore = ::write(*kill_, "1", 1); }

bool ControlGroup::has_processes() const { return is_populated(folder_); }

std::vector<std::string> ControlGroup::process_ids() const {
  std::ifstream ids(folder_ / "cgroup.procs");
  return {std::istream_iterator<std::string>(ids), {}};
}

}  // namespace clus::runner::processes

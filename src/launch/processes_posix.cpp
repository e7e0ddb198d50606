#include "launch/processes_posix.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace clus::launch {

std::vector<pid_t> processes_marked_by(const std::vector<std::string>& marks) {
  std::vector<pid_t> found;
  std::error_code error;
  for (std::filesystem::directory_iterator each("/proc", error), end; each != end; each.increment(error)) {
    const auto id = static_cast<pid_t>(std::strtol(each->path().filename().c_str(), nullptr, 10));
    if (id <= 0 || id == getpid()) continue;
    std::ostringstream read;
    read << '\0' << std::ifstream(each->path() / "environ", std::ios::binary).rdbuf();
    const std::string environment = read.str();
    if (std::ranges::any_of(marks, [&](const auto& mark) { return environment.find(mark) != std::string::npos; }))
      found.push_back(id);
  }
  return found;
}

}  // namespace clus::launch

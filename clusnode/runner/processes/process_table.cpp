#include "runner/processes/process_table.hpp"

#include <csignal>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace clus::runner::processes {

std::optional<ProcessStatus> status_of_process(const std::string& id) {
  constexpr int kFieldsBeforeStartTime = 16;  // after the group; see proc_pid_stat(5)
  std::string stat, skipped;
  std::getline(std::ifstream("/proc/" + id + "/stat"), stat, '\0');
  std::istringstream fields(stat.substr(stat.rfind(')') + 1));
  ProcessStatus status;
  fields >> status.state >> skipped >> status.group;
  for (int i = 0; i < kFieldsBeforeStartTime; ++i) fields >> skipped;
  if (!(fields >> status.began) || status.state == 'Z') return std::nullopt;
  return status;
}

std::string states_in_process_group(pid_t group) {
  std::string states;
  if (::kill(-group, 0) != 0) return states;
  std::error_code error;
  for (std::filesystem::directory_iterator each("/proc", error), end; each != end; each.increment(error))
    if (const auto status = status_of_process(each->path().filename()); status && status->group == group)
      states += status->state;
  return states;
}

}  // namespace clus::runner::processes

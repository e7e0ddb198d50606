#include "runner/processes/process_table.hpp"

#include <filesystem>
#include <fstream>
#include <sstream>

namespace clus::runner::processes {

std::optional<ProcessStatus> status_of_process(const std::string& id) {
  constexpr int kFieldsBeforeStartTime = 15;  // fields between session and starttime in proc_pid_stat(5)
  std::string stat, skipped;
  std::getline(std::ifstream("/proc/" + id + "/stat"), stat, '\0');
  std::istringstream fields(stat.substr(stat.rfind(')') + 1));
  ProcessStatus status;
  fields >> status.state >> skipped >> status.group >> status.session;
  for (int i = 0; i < kFieldsBeforeStartTime; ++i) fields >> skipped;
  if (!(fields >> status.began) || status.state == 'Z') return std::nullopt;
  return status;
}

std::vector<ProcessStatus> processes_in_session(pid_t session) {
  std::vector<ProcessStatus> found;
  std::error_code error;
  for (std::filesystem::directory_iterator each("/proc", error), end; each != end; each.increment(error))
    if (const auto status = status_of_process(each->path().filename()); status && status->session == session)
      found.push_back(*status);
  return found;
}

}  // namespace clus::runner::processes

#include "runner/processes/agent_notes.hpp"

#include <fstream>
#include <utility>

#include "runner/processes/drop_in.hpp"
#include "runner/processes/enclosure.hpp"

namespace clus::runner::processes {

AgentNotes::AgentNotes(const std::filesystem::path& folder, std::string boot, const std::string& lock)
    : boot_(std::move(boot)),
      owed_stop_(folder / (flat_name(lock) + ".owed")),
      processes_(folder / (flat_name(lock) + ".processes")) {}

bool AgentNotes::owes_stop() const {
  if (!std::filesystem::exists(owed_stop_)) return false;
  std::string boot;
  return !std::getline(std::ifstream(owed_stop_), boot) || boot == boot_;
}

void AgentNotes::set_owes_stop(bool owes) const {
  if (owes)
    put_file(owed_stop_, boot_ + '\n');
  else
    std::filesystem::remove(owed_stop_);
}

void AgentNotes::note_processes(const std::string& trace) const { put_file(processes_, trace); }

void AgentNotes::end_processes(const std::stop_token& token) const {
  std::string trace;
  if (std::getline(std::ifstream(processes_), trace)) Enclosure::kill_and_await_traced(trace, token);
}

}  // namespace clus::runner::processes

#pragma once
// What the next runner must know of an agent whose lock lingers: whether a stop is owed, and where its processes are.
//
// The notes are files below /run, so they need no site, and count for one boot. Each is written before the action that
// it describes. The driver of the lock owns them, on the owner or on a standby. Methods throw a Failure.
#include <filesystem>
#include <stop_token>
#include <string>

namespace clus::runner::processes {

class AgentNotes {
 public:
  AgentNotes(const std::filesystem::path& folder, std::string boot, const std::string& lock);

  bool owes_stop() const;
  void set_owes_stop(bool owes) const;

  // Notes Enclosure::trace(). The processes of the previous note must have ended.
  void note_processes(const std::string& trace) const;

  // Kills the noted processes, and returns when all have exited.
  void end_processes(const std::stop_token& token) const;

 private:
  std::string boot_;  // a container may keep its /run
  std::filesystem::path owed_stop_, processes_;
};

}  // namespace clus::runner::processes

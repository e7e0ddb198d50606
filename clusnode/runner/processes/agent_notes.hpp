#pragma once
// What the next runner must know of an agent that requires fencing: whether a stop is owed, where the agent's processes
// are, and how its last action ended.
//
// The notes are files below /run, so they need no site, and count for one boot. Once they exist, they are only renamed
// or overwritten in place, which needs no free space. The driver of the lock owns them, on the owner or on a standby.
// Methods throw a Failure.
#include <filesystem>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>

#include "runner/processes/action_recorder.hpp"
#include "runner/processes/control_group.hpp"

namespace clus::runner::processes {

class AgentNotes {
 public:
  enum class State {
    Starting,  // a start has begun and not exited; also the state of a note of 0.7.0, which has none
    Running,
    Stopped,  // the last action was a stop that counts
  };

  AgentNotes(const std::filesystem::path& folder, std::string boot, const std::string& lock,
             std::string resource_id = {});

  // Creates the files that are missing, so that a later stop needs no free space.
  void reserve() const;

  bool owes_stop() const;
  void set_owes_stop(bool owes) const;

  // Returns whether the agent's last stop has counted, and the resource owes none under another lock either.
  bool are_stops_settled() const;

  State state() const;
  void set_state(State state) const;

  // Notes Enclosure::trace(). The processes of the previous note must have ended.
  void note_processes(const std::string& trace) const;

  // Returns the noted cgroup; null if that is gone, or the processes were in a namespace.
  std::unique_ptr<ControlGroup> find_control_group() const;

  // Kills the noted processes, and returns when all have exited.
  void end_processes(const std::stop_token& token) const;

  // Does so for a start that has not exited by itself. Its server stays if it has detached, and the note tells it apart.
  void end_cut_start(const std::stop_token& token) const;

  // These return how the recorder of the action keeps the notes. The processes must have been noted.
  Recording recording_of_check() const { return {open_for_action()}; }
  Recording recording_of_start() const;
  Recording recording_of_stop(bool counts) const;

  // Returns whether a recorded action still runs, even one of an earlier runner.
  bool has_running_action() const;

 private:
  std::string trace() const;
  std::string state_line() const;
  std::optional<std::string> debtor_in(const std::filesystem::path& note) const;
  void prepare_spare() const;
  Descriptor open_for_action() const;

  std::string boot_;  // a container may keep its /run
  std::string resource_id_;
  std::filesystem::path owed_stop_, processes_;
  std::filesystem::path spare_;  // the name of the owed stop's file while no stop is owed
};

}  // namespace clus::runner::processes

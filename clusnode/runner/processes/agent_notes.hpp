#pragma once
// Records what the next runner must know about an OCF resource agent that requires fencing: whether a stop is *owed*
// (it has begun and is not confirmed), where the agent's processes are, and how its last action ended.
//
// The notes are files below /run, so they need no etcd majority, and are valid for one boot. Once they exist, they are
// only renamed or overwritten in place, which needs no free space. The agent's driver owns them, on the resource's
// owner or on a standby node. Methods throw on failure.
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
    Starting,  // a start action has not finished; also assumed if no state is recorded
    Running,
    Stopped,  // the agent's last action was a stop whose success proves that the resource is gone
  };

  AgentNotes(const std::filesystem::path& folder, std::string boot, const std::string& lock,
             std::string resource_id = {});

  // Creates the note files that are missing, so that a later stop needs no free space.
  void reserve() const;

  bool owes_stop() const;
  void set_owes_stop(bool owes) const;

  // Returns whether the agent's last action was a successful stop, and no failed stop of the resource is still on
  // record, even under another lock.
  bool are_stops_settled() const;

  State state() const;
  void set_state(State state) const;

  // Records where the agent's processes are, as given by Enclosure::trace(). Any processes recorded earlier must have
  // exited.
  void note_processes(const std::string& trace) const;

  // Returns the recorded cgroup of the agent's processes, or null if it is gone or they ran in a PID namespace.
  std::unique_ptr<ControlGroup> find_control_group() const;

  // Kills the agent's recorded processes, and waits until all have exited.
  void end_processes(const std::stop_token& token) const;

  // Kills the processes of an interrupted start action, and waits until they have exited. Spares a server that has
  // detached from the action's session, if the note names that session and a cgroup.
  void end_cut_start(const std::stop_token& token) const;

  // Each recording_of_*() returns the hooks by which the process that wraps an action updates these files. Call
  // note_processes() first.
  Recording recording_of_check() const { return {open_for_action()}; }
  Recording recording_of_start() const;
  Recording recording_of_stop(bool counts) const;

  // Returns whether an action that runs under a Recording has not ended, even one that an earlier runner began.
  bool has_running_action() const;

 private:
  std::string trace() const;
  std::string state_line() const;
  std::optional<std::string> debtor_in(const std::filesystem::path& note) const;
  void prepare_spare() const;
  Descriptor open_for_action() const;

  std::string boot_;  // the boot ID, stored with a stop's record because a container may keep /run across restarts
  std::string resource_id_;
  std::filesystem::path owed_stop_, processes_;
  // A prepared file that is renamed to `owed_stop_` to record an unconfirmed stop, so that a full /run cannot prevent
  // that.
  std::filesystem::path spare_;
};

}  // namespace clus::runner::processes

#pragma once
// Decides which actions an OCF resource agent gets, and when its resource counts as stopped, so that its lock is freed.
//
// For a resource that requires fencing, the rule is Pacemaker's: the first "stop" is believed, and one that fails stands
// until the machine is fenced or rebooted, or root confirms the stop. So does one that times out, or is killed.
// agent_rules.cpp has the two exceptions, each with its argument. Do not add one without an argument.
//
// The agent's processes and its running action outlast the runner. The next runner waits for that action, and kills the
// processes only after a stop. A server that was killed first could make the stop skip its other parts.
//
// The driver of an agent owns one AgentRules, and calls it as driver.hpp describes. It has no clock and starts no
// process, so a test plays it against a model of an agent.
#include <atomic>

#include "runner/driver.hpp"

namespace clus::runner {

// An agent and its processes on one machine, during one call of its driver.
class Agent {
 public:
  enum class Limit {
    OfCall,
    Brief,  // a short time of its own, also if the call has timed out
  };

  enum class Finding {
    Running,
    NotRunning,
    Error,
    Unfit,     // it cannot work on this machine with these parameters
    NoAnswer,  // it timed out, or could not be run
  };

  struct Monitored {
    Finding finding = Finding::NoAnswer;
    Outcome failure{};  // of Unfit and NoAnswer
  };

  struct Started {
    Outcome outcome{};
    bool has_exited = false;  // the action was neither killed nor cut short
  };

  // What an earlier runner has left.
  struct Inherited {
    Outcome failure{};          // set if an action is still running when the call times out
    bool is_start_cut = false;  // a start may have been killed
    bool has_stopped = false;   // the last action was a stop that counts
  };

  virtual ~Agent() = default;

  virtual Monitored monitor(Limit limit) = 0;
  virtual Started start() = 0;

  // If the resource requires fencing, a stop is owed from the begin of this action. An action that `counts` settles
  // that by exiting with 0, even after the runner has ended.
  virtual Outcome stop(Limit limit, bool counts) = 0;

  // Returns once no action of an earlier runner is running.
  virtual Inherited await_earlier_action() = 0;

  // Kills all processes of the resource, also those of an earlier runner. Succeeds once all have exited.
  virtual Outcome end_processes(Limit limit) = 0;

  // Succeeds once the processes of the last action that timed out have exited, also under an earlier runner. A server
  // that has detached stays.
  virtual Outcome await_killed_action() = 0;

  // The next runner of this boot knows of an owed stop, too.
  virtual bool owes_stop() const = 0;
  virtual Outcome forget_owed_stop(bool has_stopped) = 0;
};

class AgentRules {
 public:
  // `lingers` is that of the Grant, and `was_found` that of the ScriptGrant.
  AgentRules(Agent& agent, bool lingers, bool was_found) : agent_(agent), lingers_(lingers), was_found_(was_found) {}

  // As those of Driver.
  Outcome start();
  Outcome stop();
  Outcome terminate();
  void confirm_stopped() { is_confirmed_ = true; }

 private:
  Outcome take_over(bool is_leftover);
  Outcome stop_first();
  Outcome stop_again();
  Outcome run_stop(bool counts);
  bool accepts_confirmation();
  bool accepts_absence(bool is_confirmed);

  Agent& agent_;
  const bool lingers_, was_found_;
  bool needs_stop_ = true;  // without a start, an earlier runner may have left something
  bool has_taken_over_ = false;
  bool is_start_cut_ = false;   // the last start action, of any runner, has not exited by itself
  bool has_never_run_ = false;  // nothing ran before the start, which has just exited with an error
  Outcome failure_{Error::GenFailure, "An earlier stop has not succeeded."};
  std::atomic<bool> is_confirmed_{false};
};

}  // namespace clus::runner

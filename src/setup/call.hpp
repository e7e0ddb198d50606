#pragma once
// One setup call: feeds its machine with events and performs the effects. It never waits for an event: run() does, for an
// exported function; the simulator hands events in by itself.
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/guid.hpp"
#include "config/config.hpp"
#include "membership/machine.hpp"
#include "model/transaction.hpp"
#include "setup/explain.hpp"
#include "setup/node_link.hpp"
#include "setup/phase_faults.hpp"
#include "store/owner.hpp"

namespace clus::setup {

// What a call works on. Owned by the caller, and alive for as long as the call.
struct Environment {
  store::Store& store;
  store::Owners& owners;
  Random& random;
  const Clock& clock;
  const config::Config& config;
  const faults::Simulation* simulation = nullptr;   // of resources; null: as in model::Context
  model::Transaction* whole = nullptr;              // the same
  bool of_machines = false;                         // the nodes of the call are machines of the site
  bool is_real = false;                             // so is its cluster; the calls find that out by themselves
  bool is_administrator = true;                     // the caller, of the nodes that it creates or adds

  model::Context model() const {
    return {.store = store, .random = random, .clock = clock, .simulation = simulation, .whole = whole, .strict = config.strict_mode()};
  }
  Environment with(const config::Config& other) const {
    return {store, owners, random, clock, other, simulation, whole, of_machines, is_real, is_administrator};
  }
};

// Returns the environment for a call that changes this cluster.
Result<Environment> for_cluster(Environment environment, const std::string& cluster_id);

// One call of the progress callback; `object` is UTF-8 and lives for the time of the call. With Mark::Report it is no name,
// but says why the phase is going to fail, or to end as a warning.
struct ProgressLine {
  Phase phase;
  Mark mark;
  Severity severity;
  std::uint32_t percent;
  const std::string& object;
  Error status;
};
using Progress = std::function<void(const ProgressLine&)>;   // may be empty; may throw: the call is then undone

class Call {
 public:
  Call(Environment environment, NodeLink& link, Progress progress, PhaseFaults stored);
  virtual ~Call() = default;
  Call(const Call&) = delete;
  Call& operator=(const Call&) = delete;

  void begin();
  void hear(const membership::Event& event);
  bool over() const { return over_; }
  Error status() const { return status_; }    // once it is over; None: success
  std::string failure_in_words() const;       // the status, with the phase and the node that have caused it

 protected:
  virtual membership::Effects first() = 0;
  virtual membership::Effects next(const membership::Event& event) = 0;
  virtual membership::Committed commit(const membership::Commit& commit) = 0;
  // The answer to a question that need not be asked, or nothing.
  virtual std::optional<Error> known_answer(const membership::AskNode&) const { return std::nullopt; }
  virtual std::string object_of(const membership::Report& report) const = 0;
  // Says why a phase ends as Fatal. Empty: the callback is told nothing of that.
  virtual std::string why_fatal(const membership::Report&) const { return {}; }
  // In a real cluster: what has come of a phase of the cluster as a whole. Nothing: it is not known yet.
  virtual std::optional<Error> real_outcome(Phase) { return Error::None; }
  // In a real cluster: says why a phase ends as a warning; may be empty.
  virtual std::string why_warning(const membership::Report& report) const;
  // In a real cluster: what else the callback is told before a line.
  struct Remark {
    Severity severity;
    std::string text;
  };
  virtual std::vector<Remark> remarks_before(const membership::Report&) const { return {}; }
  virtual std::string node_name(membership::NodeIndex node) const = 0;
  virtual std::string cluster_id() const = 0;

  // The last node that stopped with a status, and the same in words; null, empty: it was no node.
  const Stopped* stopped(Error status) const;
  std::string describe_stopped(Error status) const;

  // Returns the stop that a stored fault has brought about with the last answer to a question, if it has this status.
  std::optional<Stopped> stopped_by_fault(membership::NodeIndex node, Phase phase, Error status) const;
  bool is_asked_for(Error status) const;       // the last stop with it was by a stored fault

  // Returns what to add to the cause of a timeout, after a space; empty: nothing delays a phase.
  std::string hint_at_delays() const;

  bool is_late() const { return is_late_; }    // the deadline of the call has passed

  // Returns what to add to the cause of a clean-up that has not ended, after a space; empty: the machine runs nothing.
  std::string hint_at_running(const std::string& machine) const;

  // Returns how long a stored fault still holds back the answer of a node.
  Millis held_back_ms(membership::NodeIndex node) const;

  Environment environment_;
  NodeLink& link_;
  PhaseFaults faults_;
  std::string attempt_id_;
  std::unique_ptr<store::Owners::Hold> hold_;

 private:
  std::optional<Error> real_answer(const membership::NodeAnswered& answer);
  void perform(const membership::Effects& effects);
  void drain();
  void report(const membership::Report& report);
  void note_stop(const membership::Report& line, const std::string& object);
  void keep_pace(const membership::Report& line);
  void tell(const ProgressLine& line);

  void effect(const membership::AskNode& ask);
  void effect(const membership::ArmRetry& retry);
  void effect(const membership::ArmGrace& grace);
  void effect(const membership::Report& line) { report(line); keep_pace(line); }
  void effect(const membership::Commit& wanted) { queue_.push_back(commit(wanted)); }
  void effect(const membership::Finish& finish);

  Progress progress_;
  std::deque<membership::Event> queue_;
  bool caller_failed_ = false, over_ = false, is_late_ = false;
  Error status_ = Error::None;
  std::optional<membership::Report> fatal_;   // the first
  std::uint32_t paced_percent_ = 0;
  std::map<Error, Stopped> stopped_;    // the last node of each status
  std::map<std::pair<membership::NodeIndex, Phase>, faults::Effect> met_;   // outcomes of stored faults, of the last questions
  std::map<membership::NodeIndex, Millis> held_until_ms_;
  std::map<membership::NodeIndex, membership::AskNode> asked_;   // in a real cluster: the last questions
  Millis look_again_ms_ = 0;                                     // grows with each look
};

// Begins the call and waits on the link until it is over.
void run(Call& call, WaitingLink& link);

}  // namespace clus::setup

#pragma once
// What a runner does next. It compares each assignment with what the machine has of its resource, and stops what
// no assignment asks for. It goes by states and not by events, so a report that was lost is simply made again.
//
//            lock, start              stop
//   Absent --------------> Running --------> Absent, and the lock is freed
//      |                      |                 ^
//      | the start fails      | a check or the  | terminate
//      |                      v stop fails      |
//      '-------------------> Broken ------------'
//
// During maintenance a resource stays Running, whatever becomes of it. One check follows.
//
// The planner orders a failed resource to terminate while its dependents still stop. The foreman lets them finish first,
// each for up to its PendingTimeout. Only that timeout cuts a stop short: an order to terminate waits for the stop.
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/hosting/assignments.hpp"
#include "runner/driver.hpp"

namespace clus::runner {

enum class Call { Start, LooksAlive, IsAlive, Stop, Terminate, CheckAfterMaintenance };

// What a foreman works with. Resources are named by their ids. A function that has failed is called again.
class Hands {
 public:
  struct Claim {
    enum class Kind { Granted, Waits, Refused };
    Kind kind = Kind::Granted;
    Outcome outcome{};  // why not
  };

  virtual ~Hands() = default;

  // Asks whether the resource may run, and takes its lock.
  virtual Result<Claim> claim(const model::Assignment& assignment) = 0;

  // Nothing of the resource is on the machine. Frees its lock, if it has one.
  virtual Status release(const model::Assignment& assignment) = 0;

  // `releases`: does so in the same transaction.
  virtual Status report(const model::Assignment& assignment, const Outcome& outcome, bool releases) = 0;
  virtual Status note_wait(const model::Assignment& assignment, const std::string& why) = 0;

  // The outcome comes later, by Foreman::end_call(). It comes sooner after cancel().
  virtual void begin(const model::Assignment& assignment, Call call) = 0;
  virtual void cancel(const model::Assignment& assignment) = 0;

  // Returns whether the next claim may bring what this start could not have, such as another address.
  virtual bool has_alternative(const model::Assignment& assignment, const Outcome& failure) = 0;

  virtual bool is_blocked(const model::Assignment&) { return false; }  // as Driver::is_blocked()

  // For an adopted resource. Returns whether an action that an earlier runner began is still running.
  virtual bool has_running_action(const model::Assignment&) { return false; }
};

class Foreman {
 public:
  explicit Foreman(Hands& hands) : hands_(&hands) {}

  // The new hands continue the calls that the old ones have begun.
  void change_hands(Hands& hands) { hands_ = &hands; }

  void assign(const std::vector<model::Assignment>& assignments);  // all that there are now

  // Terminates what an earlier shift has left. That of one group goes in turn, and what was adopted last goes first.
  // A running action of that shift may finish first. The action and the termination each get the longer timeout.
  void adopt(const model::Assignment& assignment);

  void end_call(const std::string& resource_id, const Outcome& outcome, Millis now_ms);
  void fail(const std::string& resource_id, const Outcome& outcome);  // as Voice::fails

  // For a stuck resource: terminates it again at once, and counts it as stuck only from now.
  void retry(const std::string& resource_id, Millis now_ms);

  // Does what is to be done. Returns when there is more, unless something happens before.
  Millis work(Millis now_ms);

  // Stops everything, and takes no more assignments. The end does not wait for the store.
  void wind_up();
  bool has_wound_up() const;

  bool is_on_machine(const std::string& resource_id) const;
  bool is_online(const std::string& resource_id) const;  // and the cluster knows
  bool is_machine_clear() const;

  // Returns what is still on the machine after a failed termination, which began at or before that time.
  std::vector<model::Assignment> stuck_since(Millis time_ms) const;

 private:
  enum class State { Absent, Running, Broken };

  struct Run {
    model::Assignment assignment;
    bool is_asked = true;
    bool is_adopted = false;
    State state = State::Absent;
    Outcome failure{};
    std::optional<Millis> stuck_ms{};   // when the first termination that has failed began
    std::optional<Millis> ending_ms{};  // since when it is to stop, and has waited for no dependent
    std::optional<Millis> waits_ms{};   // since when its termination waits for dependents or an earlier action

    std::optional<Call> call{};
    Millis call_began_ms = 0;
    bool is_cancelled = false;
    bool was_late = false;  // the last call was a termination that succeeded after it was cancelled

    std::uint32_t checked_switches = 0;  // of the maintenance mode, at the last check after maintenance
    bool is_maintained = false;          // from the begin of a maintenance until that check, or a stop

    std::uint32_t started = 0, stopped = 0, terminated = 0;  // the orders for which that was last tried
    std::uint64_t began_at = 0, came_at = 0;                 // the start's begin and end, as the foreman counts them
    std::array<Millis, 2> checked_ms{};                      // by Check
    Millis rests_until_ms = 0;                               // after an answer or an attempt, while nothing changes
  };

  bool tend(Run& run);  // returns whether the run is over
  void watch_call(Run& run);
  void start(Run& run);
  void keep_online(Run& run);
  void stop(Run& run);
  void terminate(Run& run);
  bool leave(Run& run);

  void begin(Run& run, Call call);
  void report(Run& run, const Outcome& outcome);
  bool has_worked(Error error);
  bool awaits_dependents(const Run& run);
  bool awaits_earlier_action(Run& run);
  bool is_needed(const Run& run) const;
  bool has_come(Millis time_ms);

  Hands* hands_;
  std::map<std::string, Run> runs_;
  std::uint64_t count_ = 0;
  bool winds_up_ = false;
  Millis now_ms_ = 0, next_ms_ = 0;  // of work()
  bool has_store_ = true;            // likewise: one failure may have taken seconds
};

}  // namespace clus::runner

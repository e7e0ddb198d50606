#pragma once
// Life is the state machine of one resource in its host. It decides which entry point to call next, and interprets the
// results. It has no thread and no clock.
//
//            Open              Online             0, or a report
//   Closed -------> Offline ----------> Starting ----------------> Online <-- LooksAlive, IsAlive, the event
//      ^-------------' ^ ^                 |                        | |
//            Close     | '--- Stopping <---+------------------------' |
//                      | 0, or a  |        |        Offline           |
//                      |  report  v        v                          |
//                      '-------- Terminating <------------------------'
//                       Terminate      a failure, PendingTimeout, or a request to terminate or to close
//
// Only one call per resource is in the DLL at a time, except that Terminate can overlap any call but Open and Close.
#include <deque>
#include <optional>
#include <vector>

#include "host/contract/call.hpp"
#include "host/contract/rules.hpp"
#include "host/wire.hpp"

namespace clus::host {

inline constexpr Millis kEventPollMs = 100;
inline constexpr Millis kFalseAlarmMs = 1'000;  // interval of IsAlive calls while the DLL's event stays signalled

class Life {
 public:
  // The interface through which the state machine acts. Implementations must not call back into Life before returning.
  class Outside {
   public:
    virtual ~Outside() = default;
    virtual void call(Call call) = 0;
    virtual void send(const Notice& notice) = 0;
    virtual void warn(Handle handle, Rule rule, const std::string& deed) = 0;
    virtual bool is_signalled(Event event) = 0;
  };

  Life(Outside& outside, Handle handle, std::string id) : outside_(outside), handle_(handle), id_(std::move(id)) {}

  // The inputs of the state machine. Call advance() after each input.
  void ask(Request request);
  void returned(Entry entry, const Outcome& outcome, Millis now);
  bool report(const Report& report, Millis now);  // returns whether the DLL's worker should continue
  void signal_failure(const std::string& why);

  // Performs the work that is due. Returns the time at which advance() must be called again if no input arrives.
  Millis advance(Millis now);

  bool is_over() const { return state_ == State::Closed && !running_ && queue_.empty(); }
  bool is_offline() const { return state_ == State::Offline; }
  const std::string& id() const { return id_; }
  const Resource& resource() const { return resource_; }

 private:
  enum class State { Closed, Offline, Starting, Online, Stopping, Terminating };

  bool is_pending() const { return state_ == State::Starting || state_ == State::Stopping; }
  std::string transition() const { return name_of(state_ == State::Starting ? Entry::Online : Entry::Offline); }
  std::string about(const std::string& what) const;
  void answer(std::uint64_t request, const Answer& answer);
  void call(Call call);

  bool step(Millis now);
  bool step_terminating();
  bool step_checks(Millis now);
  void serve(Request request);
  void cancel_queued(std::size_t before);

  void transition_returned(Entry entry, const Outcome& outcome, Millis now);
  void check_returned(Entry entry, bool is_alive, Millis now);
  void take_checkpoint(const Report& report, Millis now);
  void conclude(const Report& report, Millis now);
  void arrive(Millis now);
  void fail(Error status, const std::string& why);
  void terminate(const Answer& verdict);

  Millis pending_due() const;
  Millis looks_alive_due() const;
  Millis is_alive_due() const;

  Outside& outside_;
  const Handle handle_;
  const std::string id_;
  Resource resource_;

  State state_ = State::Closed;
  bool has_ended_ = false;  // stopped by Offline or Terminate; a just opened resource may still run after a host crash
  std::deque<Request> queue_;
  std::optional<Entry> running_;  // the entry point in progress, other than Terminate
  std::uint64_t asked_ = 0;       // number of the request that waits for Open, Close, a final state or a check

  // State of a pending Online or Offline: the time of the last progress, and the last checkpoint.
  Millis progressed_ = 0;
  std::optional<std::uint32_t> checkpoint_;
  std::optional<Report> early_report_;  // a final state that the worker reported before Online or Offline returned

  // State of the health checks while the resource is online.
  Event event_ = 0;
  Millis last_check_ = 0, last_is_alive_ = 0, event_due_ = 0;
  bool is_suspect_ = false;

  // State of a termination in progress. The deferred notices are sent after Terminate has returned.
  bool needs_terminate_ = false, is_in_terminate_ = false;
  std::vector<Notice> deferred_notices_;
};

}  // namespace clus::host

#pragma once
// ResourceMachine is the state machine of one resource in its host. It decides which entry point to call next, and
// interprets the results. It has no thread and no clock.
//
//            Open              Online               success
//   Closed -------> Offline ----------> Starting ----------------> Online <-- LooksAlive, IsAlive, the event
//      ^-------------' ^ ^                 |                        | |
//            Close     | '--- Stopping <---+------------------------' |
//                      | success  |        |        Offline           |
//                      |          v        v                          |
//                      '-------- Terminating <------------------------'
//                       Terminate      a failure, PendingTimeout, or a request to terminate or to close
//
// Success is a return value of 0, or a later status report.
// Only one call per resource is in the DLL at a time, except that Terminate can overlap any call but Open and Close.
#include <deque>
#include <optional>
#include <vector>

#include "host/contract/call.hpp"
#include "host/contract/rules.hpp"
#include "host/wire.hpp"

namespace clus::host {

inline constexpr Millis kEventPollMs = 100;
// Interval of IsAlive calls while the DLL's failure event stays signalled.
inline constexpr Millis kFalseAlarmMs = 1'000;

class ResourceMachine {
 public:
  // The actions that the state machine needs from its host: calling the DLL, and sending messages and warnings.
  // Implementations must not call back into ResourceMachine before returning.
  class Outside {
   public:
    virtual ~Outside() = default;
    virtual void call(Call call) = 0;
    virtual void send(const Notice& notice) = 0;
    virtual void warn(Handle handle, Rule rule, const std::string& deed) = 0;
    virtual bool is_signalled(Event event) = 0;
  };

  ResourceMachine(Outside& outside, Handle handle, std::string id)
      : outside_(outside), handle_(handle), id_(std::move(id)) {}

  // ask() submits a request, such as Online or a control code, for this resource. Call advance() after each of these
  // four inputs.
  void ask(Request request);
  void returned(Entry entry, const Outcome& outcome, Millis now);
  // Handles a SetResourceStatus call. Returns whether the DLL's worker thread should continue.
  bool report(const Report& report, Millis now);
  void signal_failure(const std::string& why);

  // Starts the entry point calls that are due, and enforces PendingTimeout. Returns the time at which to call advance()
  // again.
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
  // Whether Offline or Terminate has stopped the resource, so that Terminate is unnecessary. False after Open, because
  // the resource may have survived a crash of its previous host.
  bool has_ended_ = false;
  std::deque<Request> queue_;
  std::optional<Entry> running_;  // the entry point in progress, other than Terminate
  std::uint64_t asked_ = 0;       // number of the running Open, Close, Online, Offline or check request; or 0

  // The time from which PendingTimeout counts: the return of Online or Offline, or the last new checkpoint.
  Millis progressed_ = 0;
  std::optional<std::uint32_t> checkpoint_;
  std::optional<Report> early_report_;  // a final state that the DLL reported before its Online or Offline returned

  // The event handle by which the online resource signals a failure, instead of LooksAlive polls; 0 for none.
  Event event_ = 0;
  Millis last_check_ = 0, last_is_alive_ = 0, event_due_ = 0;
  bool is_suspect_ = false;

  // Whether the DLL's Terminate is still to be called, and whether that call is in progress.
  bool needs_terminate_ = false, is_in_terminate_ = false;
  // Messages for the parent process, held back until Terminate has returned.
  std::vector<Notice> deferred_notices_;
};

}  // namespace clus::host

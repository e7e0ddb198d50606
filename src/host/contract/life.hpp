#pragma once
// The life of one resource in its host: which entry point is called next, and what its outcome means. It has no thread
// and no clock.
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
// One call is in the DLL at a time. Terminate alone runs beside it, unless that call is Open or Close.
#include <deque>
#include <optional>
#include <vector>

#include "host/contract/call.hpp"
#include "host/contract/rules.hpp"
#include "host/wire.hpp"

namespace clus::host {

inline constexpr Millis kEventLookMs = 100;
inline constexpr Millis kFalseAlarmMs = 1'000;  // an event that stays signalled leads to IsAlive so often

class Life {
 public:
  // None of these calls the Life before it returns.
  class Outside {
   public:
    virtual ~Outside() = default;
    virtual void call(Call call) = 0;
    virtual void send(const Notice& notice) = 0;
    virtual void warn(Handle handle, Rule rule, const std::string& deed) = 0;
    virtual bool is_signalled(Event event) = 0;
  };

  Life(Outside& outside, Handle handle, std::string id) : outside_(outside), handle_(handle), id_(std::move(id)) {}

  // What happens. advance() follows each of these.
  void ask(Request request);
  void returned(Entry entry, const Outcome& outcome, Millis now);
  bool report(const Report& report, Millis now);  // returns whether the worker is to go on
  void signal_failure(const std::string& why);

  // Does what is due, and returns when to call it again if nothing happens.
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
  bool has_ended_ = false;  // by Offline or Terminate. What is only open may be left over from a host that has crashed
  std::deque<Request> queue_;
  std::optional<Entry> running_;  // the call in the DLL, Terminate aside
  std::uint64_t asked_ = 0;       // the request that waits for Open, Close, a final state or a check

  // While it is pending
  Millis progressed_ = 0;
  std::optional<std::uint32_t> checkpoint_;
  std::optional<Report> early_;  // a final state from a worker that was faster than its entry point

  // While it is online
  Event event_ = 0;
  Millis looked_ = 0, checked_ = 0, event_due_ = 0;
  bool is_suspect_ = false;

  // While it is terminating
  bool needs_terminate_ = false, is_in_terminate_ = false;
  std::vector<Notice> afterwards_;
};

}  // namespace clus::host

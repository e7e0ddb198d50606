#include "host/contract/resource_machine.hpp"

#include <algorithm>
#include <utility>

#include "base/error_names.hpp"
#include "base/text.hpp"
#include "host/steady.hpp"

namespace clus::host {
namespace {

bool is_transition(const Request& request) { return request.verb == Verb::Online || request.verb == Verb::Offline; }
bool is_final(Reported state) { return state != Reported::OnlinePending && state != Reported::OfflinePending; }

std::string name_of(Reported state) {
  constexpr const char* kNames[] = {"Online",
                                    "Offline",
                                    "Failed",
                                    "OnlinePending",
                                    "OfflinePending",
                                    "CannotComeOnlineOnThisNode",
                                    "CannotComeOnlineOnAnyNode",
                                    "an unknown state"};
  return kNames[static_cast<int>(state)];
}

}  // namespace

std::string ResourceMachine::about(const std::string& what) const {
  return what + " of \"" + printable(resource_.name) + "\"";
}

void ResourceMachine::answer(std::uint64_t request, const Answer& answer) {
  if (request != 0) outside_.send({.news = News::Answered, .number = request, .answer = answer});
}

void ResourceMachine::call(Call call) {
  if (call.entry != Entry::Terminate) running_ = call.entry;
  call.handle = handle_;
  call.name = resource_.name;
  call.type = resource_.type;
  outside_.call(std::move(call));
}

void ResourceMachine::ask(Request request) {
  const bool is_settled = state_ != State::Closed && running_ != Entry::Close;
  if (request.verb == Verb::Terminate) cancel_queued(queue_.size());
  if (request.verb == Verb::Terminate && is_settled)
    serve(std::move(request));
  else
    queue_.push_back(std::move(request));
}

void ResourceMachine::cancel_queued(std::size_t before) {
  std::deque<Request> kept;
  for (std::size_t i = 0; i < queue_.size(); ++i) {
    if (i < before && is_transition(queue_[i]))
      answer(queue_[i].number, {kCancelled, about("The change") + " was cancelled before it began."});
    else
      kept.push_back(std::move(queue_[i]));
  }
  queue_.swap(kept);
}

Millis ResourceMachine::advance(Millis now) {
  while (step(now)) continue;
  if (is_pending()) return pending_due();
  if (state_ != State::Online || running_) return kNever;
  return std::min({looks_alive_due(), is_alive_due(), event_ != 0 ? event_due_ : kNever});
}

// Takes one step of the state machine. Returns whether another step may be possible right away.
bool ResourceMachine::step(Millis now) {
  if (state_ == State::Terminating) return step_terminating();
  if (is_pending() && now >= pending_due()) {
    fail(Error::Timeout, about(transition()) + " reported no new checkpoint within its PendingTimeout of " +
                             in_ms(resource_.pending_ms) + ".");
    return true;
  }
  if (running_) return false;
  if (state_ == State::Online && step_checks(now)) return true;

  // While the resource is pending, other requests overtake queued Online and Offline requests, because the DLL's worker
  // may be waiting for a control code.
  const auto next = is_pending() ? std::find_if_not(queue_.begin(), queue_.end(), is_transition) : queue_.begin();
  if (next == queue_.end()) return false;
  if (next->verb == Verb::Close && state_ != State::Closed && state_ != State::Offline) {
    cancel_queued(static_cast<std::size_t>(next - queue_.begin()));
    terminate({kCancelled, about("The change") + " was cancelled, because the resource is closed."});
    return true;
  }
  Request request = std::move(*next);
  queue_.erase(next);
  serve(std::move(request));
  return true;
}

void ResourceMachine::serve(Request request) {
  if (state_ == State::Closed && request.verb != Verb::Open)
    return answer(request.number, {Error::ResourceNotFound, "The resource is not open in its resource host."});
  switch (request.verb) {
    case Verb::Open:
      if (state_ != State::Closed)
        return answer(request.number, {Error::AlreadyExists, "The resource is already open in its resource host."});
      resource_ = request.resource;
      asked_ = request.number;
      return call({Entry::Open});
    case Verb::Update:
      request.resource.type = resource_.type;
      resource_ = request.resource;
      return;
    case Verb::Close:
      asked_ = request.number;
      return call({Entry::Close});
    case Verb::Online:
    case Verb::Offline: {
      const bool starts = request.verb == Verb::Online;
      if (state_ == (starts ? State::Online : State::Offline)) return answer(request.number, {});
      state_ = starts ? State::Starting : State::Stopping;
      has_ended_ = false;
      asked_ = request.number;
      event_ = 0;
      checkpoint_.reset();
      early_report_.reset();
      return call({.entry = starts ? Entry::Online : Entry::Offline, .hints = std::move(request.hints)});
    }
    case Verb::Terminate:
      if (state_ == State::Offline && has_ended_) return answer(request.number, {});
      if (state_ != State::Terminating) terminate({kCancelled, about("The work") + " was cancelled by Terminate."});
      if (request.number != 0) deferred_notices_.push_back({News::Answered, request.number});
      return;
    case Verb::LooksAlive:
    case Verb::IsAlive:
      if (state_ != State::Online)
        return answer(request.number, {Error::ResourceNotOnline, about("A check") + " needs it online."});
      asked_ = request.number;
      return call({request.verb == Verb::LooksAlive ? Entry::LooksAlive : Entry::IsAlive});
    case Verb::Control:
      return call({Entry::ResourceControl, request.number, std::move(request.control)});
    case Verb::TypeControl:
    case Verb::Quit:
      return;  // Monitor::ask() handles TypeControl and Quit
  }
}

void ResourceMachine::returned(Entry entry, const Outcome& outcome, Millis now) {
  if (entry == Entry::Terminate) {
    is_in_terminate_ = false;
    return;
  }
  running_.reset();
  const bool succeeded = outcome.answer.status == Error::None;
  if (entry == Entry::Open || entry == Entry::Close) {
    state_ = entry == Entry::Open && succeeded ? State::Offline : State::Closed;
    has_ended_ = false;
    answer(std::exchange(asked_, 0), outcome.answer);
  } else if (entry == Entry::Online || entry == Entry::Offline) {
    transition_returned(entry, outcome, now);
  } else if ((entry == Entry::LooksAlive || entry == Entry::IsAlive) && state_ == State::Online) {
    check_returned(entry, succeeded, now);
  }
}

// Returns the time at which PendingTimeout expires, or kNever while the Online or Offline entry point has not returned.
Millis ResourceMachine::pending_due() const {
  return running_ == Entry::Online || running_ == Entry::Offline ? kNever : progressed_ + resource_.pending_ms;
}

void ResourceMachine::transition_returned(Entry entry, const Outcome& outcome, Millis now) {
  const Error status = outcome.answer.status;
  if (state_ == State::Terminating) {
    needs_terminate_ = true;  // call Terminate again: Online or Offline may have started work after the first call
    return;
  }
  if (status != Error::None && status != Error::IoPending)
    return fail(status, about(name_of(entry)) + " returned " + error_in_words(status) + ".");
  if (event_ == 0) event_ = outcome.event;
  progressed_ = now;
  if (early_report_)
    conclude(*early_report_, now);
  else if (status == Error::None)
    arrive(now);
}

bool ResourceMachine::report(const Report& report, Millis now) {
  // Tell the DLL's worker thread to exit, because Terminate waits for it.
  if (state_ == State::Terminating) return false;
  if (!is_pending()) {
    const bool is_online = state_ == State::Online;
    outside_.warn(handle_, Rule::LateReport,
                  "It reported " + name_of(report.state) + " while it was " + (is_online ? "online" : "offline"));
    if (is_online && report.state == Reported::Failed) fail(Error::ResourceFailed, about("A report") + " says Failed.");
    return state_ == State::Online;
  }
  if (report.event != 0) event_ = report.event;
  if (!is_final(report.state))
    take_checkpoint(report, now);
  else if (running_ != Entry::Online && running_ != Entry::Offline)
    conclude(report, now);
  else if (!early_report_ || report.state == Reported::Failed)
    early_report_ = report;
  return state_ != State::Terminating;
}

void ResourceMachine::take_checkpoint(const Report& report, Millis now) {
  if (report.state != (state_ == State::Starting ? Reported::OnlinePending : Reported::OfflinePending))
    outside_.warn(handle_, Rule::WrongState, "It reported " + name_of(report.state) + " after " + transition());
  if (checkpoint_ == report.checkpoint)
    return outside_.warn(handle_, Rule::SameCheckpoint,
                         "It reported " + name_of(report.state) + " with the same checkpoint again");
  checkpoint_ = report.checkpoint;
  progressed_ = now;
  outside_.send({.news = News::Progressed, .text = id_});
}

void ResourceMachine::conclude(const Report& report, Millis now) {
  if (report.state == (state_ == State::Starting ? Reported::Online : Reported::Offline)) return arrive(now);
  if (report.state == Reported::Online || report.state == Reported::Offline || report.state == Reported::Unknown)
    outside_.warn(handle_, Rule::WrongState, "It reported " + name_of(report.state) + " after " + transition());
  const Error status = report.state == Reported::NotOnThisNode  ? Error::NodeCannotHost
                       : report.state == Reported::NotOnAnyNode ? Error::HostNodeNotAvailable
                       : report.code != 0                       ? from_win32(report.code)
                                                                : Error::ResourceFailed;
  fail(status, about(transition()) + " reported " + name_of(report.state) +
                   (report.code != 0 ? " with " + error_in_words(from_win32(report.code)) : "") + ".");
}

void ResourceMachine::arrive(Millis now) {
  has_ended_ = state_ == State::Stopping;
  state_ = has_ended_ ? State::Offline : State::Online;
  last_check_ = last_is_alive_ = event_due_ = now;
  is_suspect_ = false;
  answer(std::exchange(asked_, 0), {});
}

Millis ResourceMachine::looks_alive_due() const {
  return event_ != 0 || resource_.looks_alive_ms <= 0 ? kNever : last_check_ + resource_.looks_alive_ms;
}

Millis ResourceMachine::is_alive_due() const {
  return resource_.is_alive_ms <= 0 ? kNever : last_is_alive_ + resource_.is_alive_ms;
}

bool ResourceMachine::step_checks(Millis now) {
  if (event_ != 0 && now >= event_due_) {
    is_suspect_ = outside_.is_signalled(event_) || is_suspect_;
    event_due_ = now + kEventPollMs;
  }
  if (is_suspect_ || now >= is_alive_due())
    call({Entry::IsAlive});
  else if (now >= looks_alive_due())
    call({Entry::LooksAlive});
  return running_.has_value();
}

void ResourceMachine::check_returned(Entry entry, bool is_alive, Millis now) {
  last_check_ = now;
  if (entry == Entry::IsAlive) {
    if (!is_alive) return fail(Error::ResourceFailed, about("IsAlive") + " returned FALSE.");
    last_is_alive_ = now;
    if (is_suspect_) event_due_ = now + kFalseAlarmMs;
  }
  is_suspect_ = !is_alive;
  if (is_alive) answer(std::exchange(asked_, 0), {});
}

void ResourceMachine::signal_failure(const std::string& why) {
  if (state_ == State::Online || is_pending()) fail(Error::ResourceFailed, about("The DLL") + " " + why + ".");
}

void ResourceMachine::fail(Error status, const std::string& why) {
  if (state_ == State::Online && asked_ == 0)
    deferred_notices_.push_back({.news = News::Failed, .text = id_, .answer = {status, why}});
  terminate({status, why});
}

// Begins terminating the resource. A request in progress, such as Online, gets the result `verdict` after the DLL's
// Terminate has returned.
void ResourceMachine::terminate(const Answer& verdict) {
  if (asked_ != 0)
    deferred_notices_.push_back({.news = News::Answered, .number = std::exchange(asked_, 0), .answer = verdict});
  state_ = State::Terminating;
  needs_terminate_ = true;
}

bool ResourceMachine::step_terminating() {
  if (is_in_terminate_) return false;
  if (std::exchange(needs_terminate_, false)) {
    is_in_terminate_ = true;
    call({Entry::Terminate});
    return false;
  }
  if (running_ == Entry::Online || running_ == Entry::Offline) return false;
  state_ = State::Offline;
  has_ended_ = true;
  for (const Notice& notice : std::exchange(deferred_notices_, {})) outside_.send(notice);
  return true;
}

}  // namespace clus::host

#include "setup/call.hpp"

#include <algorithm>
#include <utility>

#include "base/cause.hpp"

namespace clus::setup {
namespace {

constexpr Millis kLongestRetry = 5'000;

}  // namespace

Call::Call(Environment environment, NodeLink& link, Progress progress, PhaseFaults injected)
    : environment_(environment),
      faults_(std::move(injected)),
      attempt_id_(make_guid(environment.clock, environment.random)),
      link_(link),
      progress_(std::move(progress)) {
  if (environment_.is_real) real_.emplace(environment_, link_);
}

void Call::begin() {
  auto hold = environment_.owners.hold(attempt_id_);
  if (!hold) {
    status_ = hold.error();
    over_ = true;
    return;
  }
  hold_ = std::move(*hold);
  link_.arm(membership::DeadlinePassed{}, environment_.config.timeouts.create_ms);
  if (progress_) link_.arm(membership::ProgressDue{}, kProgressInterval_ms);
  perform(first());
  drain();
}

void Call::hear(const membership::Event& event) {
  if (!real_) queue_.push_back(event);
  else if (auto confirmed = real_->confirm(event)) queue_.push_back(std::move(*confirmed));
  drain();
  // Only now, so that a slow callback does not keep the call busy with reports.
  if (!over_ && std::holds_alternative<membership::ProgressDue>(event)) link_.arm(event, kProgressInterval_ms);
}

void Call::drain() {
  while (!queue_.empty() && !over_) {
    const auto event = std::move(queue_.front());
    queue_.pop_front();
    perform(next(event));
  }
}

void Call::perform(const membership::Effects& effects) {
  for (const auto& each : effects) std::visit([this](const auto& e) { effect(e); }, each);
}

// The first of these to know the answer gives it: the call itself, an injected error, or the node through the link.
void Call::effect(const membership::AskNode& ask) {
  if (const auto known = known_answer(ask)) {
    queue_.push_back(membership::NodeAnswered{ask.node, ask.ask, *known});
    return;
  }
  const std::string node = ask.node == membership::kNoNode ? std::string() : node_name(ask.node);
  if (real_) real_->expect(ask, node);
  const Injection injection = faults_.trigger(environment_.model(), ask.step, node);
  const Error status = injection.effect.status;
  const bool is_for_node = ask.node != membership::kNoNode && ask.step != Phase::EvictNode;
  if (is_for_node && status == Error::None) link_.ask({ask.node, ask.ask, node, ask.step, cluster_id(), attempt_id_, injection.delay_ms()});
  else link_.arm(membership::NodeAnswered{ask.node, ask.ask, status}, injection.delay_ms());
}

void Call::effect(const membership::ArmRetry& retry) {
  const Millis first = environment_.config.timeouts.retry_ms;
  const Millis delay = std::min(first << std::min<std::uint32_t>(retry.tries - 1, 16), kLongestRetry);
  link_.arm(membership::RetryDue{retry.node, retry.ask}, delay);
}

void Call::effect(const membership::ArmGrace& grace) {
  link_.arm(membership::GracePassed{grace.round}, environment_.config.timeouts.grace_ms);
}

void Call::effect(const membership::Commit& wanted) {
  membership::Committed done = commit(wanted);
  if (done.status != Error::None && refused_commit_ == Error::None) {
    refused_commit_ = done.status;
    why_refused_ = cause::kept_for(done.status);
  }
  queue_.push_back(std::move(done));
}

// A phase takes its share of the pace after its start is reported. A rollback is not paced.
void Call::effect(const membership::Report& line) {
  report(line);
  if (line.mark != Mark::Start || failures_.has_fatal() || caller_failed_) return;
  pacer_.advance_to(line.percent, [&] { report({line.phase, Mark::Continue, Severity::Informational, line.percent, line.node}); });
}

// As on Windows, a warning with the reason in place of the name precedes the end of a phase that fails.
void Call::report(const membership::Report& line) {
  const std::string object = object_of(line);
  if (line.severity != Severity::Informational) failures_.record(line, object);
  if (!progress_) return;
  if (real_) {
    for (const RealCluster::Remark& remark : real_->remarks_before(line, failures_))
      tell({line.phase, Mark::Report, remark.severity, line.percent, remark.text, remark.status});
  }
  if (const std::string why = line.severity == Severity::Fatal ? why_fatal(line) : ""; !why.empty())
    tell({line.phase, Mark::Report, Severity::Warning, line.percent, why, line.status});
  tell({line.phase, line.mark, line.severity, line.percent, object, line.status});
}

// A callback that throws fails the call. What is left of the present effects is still performed, so that every phase
// that was begun gets its end; a further exception changes nothing.
void Call::tell(const ProgressLine& line) {
  try {
    progress_(line);
  } catch (const std::bad_alloc&) {  // the line could not be converted for the callback
    if (!std::exchange(caller_failed_, true)) queue_.push_front(membership::CallerFailed{Error::NotEnoughMemory});
  } catch (...) {
    if (caller_failed_) return;
    caller_failed_ = true;
    const Error error = cause::tell(Error::InternalError, can_roll_back()
        ? "The progress callback threw an exception: the call is rolled back."
        : "The progress callback threw an exception. That does not stop the call, which cannot be rolled back.");
    queue_.push_front(membership::CallerFailed{error});
  }
}

// A success is no success while the machine has yet to hear that the callback threw.
void Call::effect(const membership::Finish& finish) {
  const bool unheard = !queue_.empty() && std::holds_alternative<membership::CallerFailed>(queue_.front());
  if (unheard && finish.status == Error::None) return;
  status_ = finish.status;
  over_ = true;
  if (status_ == Error::None) faults_.warn_of_unreached();
}

void run(Call& call, WaitingLink& link) {
  call.begin();
  while (!call.over()) call.hear(link.next());
}

}  // namespace clus::setup

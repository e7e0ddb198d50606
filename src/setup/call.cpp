#include "setup/call.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "base/contains.hpp"
#include "base/error_names.hpp"
#include "base/log.hpp"
#include "membership/walk.hpp"
#include "model/cluster/real_machines.hpp"
#include "setup/scenario.hpp"

namespace clus::setup {
namespace {

constexpr Millis kLongestRetry = 5'000;
constexpr Millis kLongestLook_ms = 200;
constexpr Millis kProgressInterval_ms = 1'000;

}  // namespace

Result<Environment> for_cluster(Environment environment, const std::string& cluster_id) {
  if (!environment.of_machines) return environment;
  const auto is_real = model::is_real_cluster(environment.model(), cluster_id);
  if (!is_real) return is_real.error();
  environment.is_real = *is_real;
  return environment;
}

Call::Call(Environment environment, NodeLink& link, Progress progress, PhaseFaults stored)
    : environment_(environment),
      link_(link),
      faults_(std::move(stored)),
      attempt_id_(make_guid(environment.clock, environment.random)),
      progress_(std::move(progress)) {}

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
  is_late_ = is_late_ || std::holds_alternative<membership::DeadlinePassed>(event);
  const auto* const answer = environment_.is_real ? std::get_if<membership::NodeAnswered>(&event) : nullptr;
  if (!answer) {
    queue_.push_back(event);
  } else if (const auto status = real_answer(*answer)) {
    queue_.push_back(membership::NodeAnswered{answer->node, answer->ask, *status});
  } else {
    look_again_ms_ = std::min(look_again_ms_ + 1, kLongestLook_ms);
    link_.arm(event, look_again_ms_);
  }
  drain();
  // Only now, so that a slow callback does not keep the call busy with reports.
  if (!over_ && std::holds_alternative<membership::ProgressDue>(event)) link_.arm(event, kProgressInterval_ms);
}

// Where faults and the link have let a step pass, the runners have the last word. Nothing: that has to be waited for.
std::optional<Error> Call::real_answer(const membership::NodeAnswered& answer) {
  const auto asked = asked_.find(answer.node);
  if (answer.status != Error::None || asked == asked_.end() || asked->second.ask != answer.ask) return answer.status;
  const Phase step = asked->second.step;
  if (answer.node == membership::kNoNode) return real_outcome(step);
  if (contains(membership::kCreateSteps, step))
    return model::objection_to_joining(environment_.model(), node_name(answer.node)).status;
  if (step != Phase::CleanupNode) return Error::None;
  const auto locks = model::locks_of_machine(environment_.model(), node_name(answer.node));
  if (!locks) return Error::RpcServerUnavailable;
  return locks->empty() ? std::optional(Error::None) : std::nullopt;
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

void Call::effect(const membership::AskNode& ask) {
  if (const auto known = known_answer(ask)) {
    queue_.push_back(membership::NodeAnswered{ask.node, ask.ask, *known});
    return;
  }
  if (environment_.is_real) asked_.insert_or_assign(ask.node, ask);
  const std::string node = ask.node == membership::kNoNode ? std::string() : node_name(ask.node);
  const faults::Effect met = faults_.meet(environment_.model(), ask.step, node);
  const Millis delay_ms = met.delay_ms.value_or(0);
  if (delay_ms != 0) held_until_ms_[ask.node] = environment_.clock.now() + delay_ms;
  if (met.is_injected()) met_[{ask.node, ask.step}] = met;
  else met_.erase({ask.node, ask.step});
  const bool is_check = ask.node == membership::kNoNode || ask.step == Phase::EvictNode;
  if (is_check || met.status != Error::None) link_.arm(membership::NodeAnswered{ask.node, ask.ask, met.status}, delay_ms);
  else link_.ask({ask.node, ask.ask, node, ask.step, cluster_id(), attempt_id_, delay_ms});
}

void Call::effect(const membership::ArmRetry& retry) {
  const Millis first = environment_.config.timeouts.retry_ms;
  const Millis delay = std::min(first << std::min<std::uint32_t>(retry.tries - 1, 16), kLongestRetry);
  link_.arm(membership::RetryDue{retry.node, retry.ask}, delay);
}

void Call::effect(const membership::ArmGrace& grace) {
  link_.arm(membership::GracePassed{grace.round}, environment_.config.timeouts.grace_ms);
}

// As on a real cluster, a warning with the reason in place of the name precedes the end of a phase that fails.
void Call::report(const membership::Report& line) {
  const std::string object = object_of(line);
  if (line.severity != Severity::Informational) note_stop(line, object);
  if (!progress_) return;
  for (const Remark& remark : environment_.is_real ? remarks_before(line) : std::vector<Remark>())
    tell({line.phase, Mark::Report, remark.severity, line.percent, remark.text, Error::None});
  const bool warns = environment_.is_real && line.mark == Mark::End && line.severity == Severity::Warning;
  if (const std::string why = line.severity == Severity::Fatal ? why_fatal(line) : warns ? why_warning(line) : ""; !why.empty())
    tell({line.phase, Mark::Report, Severity::Warning, line.percent, why, line.status});
  tell({line.phase, line.mark, line.severity, line.percent, object, line.status});
}

// A step takes its share of the time after its start is reported. A rollback is not paced.
void Call::keep_pace(const membership::Report& line) {
  const Millis pace_ms = environment_.config.scenario.pace_ms;
  if (pace_ms == 0 || line.mark != Mark::Start || fatal_ || caller_failed_) return;
  Millis left_ms = pace_ms * line.percent / 100 - pace_ms * paced_percent_ / 100;
  paced_percent_ = line.percent;
  for (auto& [node, until_ms] : held_until_ms_) until_ms += left_ms;
  for (; left_ms > kProgressInterval_ms; left_ms -= kProgressInterval_ms) {
    link_.pause(kProgressInterval_ms);
    report({line.phase, Mark::Continue, Severity::Informational, line.percent, line.node});
  }
  if (left_ms > 0) link_.pause(left_ms);
}

// A call that fails ends the phases of other nodes with Timeout or Aborted. That must not hide the node or the fault that
// has failed it with this status.
void Call::note_stop(const membership::Report& line, const std::string& object) {
  if (line.severity == Severity::Fatal && !fatal_) fatal_ = line;
  const auto asked = stopped_by_fault(line.node, line.phase, line.status);
  if (!asked && line.status == Error::Aborted && line.severity == Severity::Warning) return;
  if (asked && line.mark == Mark::End)
    stopped_.insert_or_assign(line.status, *asked);
  else if (line.node != membership::kNoNode && !asked && !(line.status == Error::Timeout && is_asked_for(line.status)))
    stopped_.insert_or_assign(line.status, Stopped{object, line.phase, line.status});
  const std::string origin = !asked ? "" : asked->asked.is_of_scenario ? ", by the scenario" : ", by fault " + std::to_string(asked->asked.fault);
  log::warning("setup phase " + phase_in_words(line.phase) + " of " + object + ": " + error_in_words(line.status) + origin);
}

std::string Call::failure_in_words() const {
  const std::string status = error_in_words(status_);
  if (fatal_ && fatal_->status == status_) return status + " in phase " + phase_in_words(fatal_->phase) + " of " + object_of(*fatal_);
  const Stopped* const last = stopped(status_);
  return last ? status + " in phase " + phase_in_words(last->phase) + (last->node.empty() ? "" : " of " + last->node) : status;
}

// A callback that throws undoes the call. What is left of the present effects is still performed, so that every phase
// that was begun gets its end; a further exception changes nothing.
void Call::tell(const ProgressLine& line) {
  try {
    progress_(line);
  } catch (...) {
    if (caller_failed_) return;
    caller_failed_ = true;
    const Error error = cause::tell(Error::InternalError, "The progress callback threw an exception: the call is rolled back.");
    queue_.push_front(membership::CallerFailed{error});
  }
}

const Stopped* Call::stopped(Error status) const {
  const auto found = stopped_.find(status);
  return found == stopped_.end() ? nullptr : &found->second;
}

std::string Call::describe_stopped(Error status) const {
  const Stopped* const node = stopped(status);
  if (!node) return {};
  if (status == Error::AccessDenied && !environment_.is_administrator && !node->is_asked_for())
    return "The account of CLUSAPI_ACCOUNT is not an administrator of node " + node->node + ". Add the group Administrators to it.";
  if (environment_.is_real && !node->is_asked_for()) {
    if (std::string told = describe_real_machine(environment_.model(), *node); !told.empty()) return told;
  }
  return describe(environment_.model(), *node, environment_.of_machines);
}

std::string Call::why_warning(const membership::Report& report) const {
  const bool joins = report.node != membership::kNoNode && contains(membership::kCreateSteps, report.phase);
  return joins && report.status == Error::NodeUnreachable ? describe_stopped(report.status) : std::string();
}

std::string Call::hint_at_running(const std::string& machine) const {
  if (!environment_.is_real) return {};
  const auto locks = model::locks_of_machine(environment_.model(), machine);
  if (!locks || locks->empty()) return {};
  std::string names;
  for (const std::string& lock : *locks) names += (names.empty() ? "" : ", ") + lock;
  return " Its runner has not yet stopped " + names + ". The log of that runner says why.";
}

std::optional<Stopped> Call::stopped_by_fault(membership::NodeIndex node, Phase phase, Error status) const {
  if (phase == Phase::CreateIPAddressResources) node = membership::kNoNode;   // it is reported for an address
  const auto met = met_.find({node, phase});
  if (met == met_.end() || met->second.status != status) return std::nullopt;
  return Stopped{node == membership::kNoNode ? std::string() : node_name(node), phase, status, met->second};
}

bool Call::is_asked_for(Error status) const {
  const Stopped* const last = stopped(status);
  return last && last->is_asked_for();
}

std::string Call::hint_at_delays() const {
  return std::string(faults_.has_stored_delay() ? " A fault delayed a phase. \"clusctl fault list\" shows the remaining faults." : "") +
         (delays_phases(environment_.config.scenario) ? " The scenario has a delay_ms. To slow a call down without a timeout, use scenario.pace_ms." : "");
}

Millis Call::held_back_ms(membership::NodeIndex node) const {
  const auto held = held_until_ms_.find(node);
  return held == held_until_ms_.end() ? 0 : std::max<Millis>(held->second - environment_.clock.now(), 0);
}

// A success is no success while the machine has yet to hear that the callback threw.
void Call::effect(const membership::Finish& finish) {
  const bool unheard = !queue_.empty() && std::holds_alternative<membership::CallerFailed>(queue_.front());
  if (unheard && finish.status == Error::None) return;
  status_ = finish.status;
  over_ = true;
  if (status_ != Error::None) return;
  for (const Phase phase : faults_.untriggered_phases())
    log::warning("scenario.phases: the entry for phase " + phase_in_words(phase) + " had no effect: the call skipped that phase, or ran it on no node that the entry names");
}

void run(Call& call, WaitingLink& link) {
  call.begin();
  while (!call.over()) call.hear(link.next());
}

}  // namespace clus::setup

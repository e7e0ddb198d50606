#include "membership/destroy.hpp"

#include <algorithm>
#include <utility>

namespace clus::membership {

Destroy::Destroy(std::uint32_t nodes, std::uint32_t retries, std::set<Phase> checked)
    : retries_(retries),
      walks_(nodes),
      frames_(3 + 2 * std::uint64_t{nodes}),   // 403, 402, 406; 404 and 405 a node
      checks_(std::move(checked)) {}

Effects Destroy::begin() {
  out_.clear();
  state_ = State::Condemning;
  begin_phase(Phase::OfflineGroup);
  return std::move(out_);
}

Effects Destroy::step(const Event& event) {
  out_.clear();
  const bool late = state_ == State::Done && std::holds_alternative<CallerFailed>(event);
  if (!over() || late) std::visit([this](const auto& e) { on(e); }, event);
  return std::move(out_);
}

// There is no way back: the failure only is told.
void Destroy::on(const CallerFailed& failure) {
  status_ = failure.status;
  if (state_ == State::Done) out_.push_back(Finish{status_});
}

void Destroy::on(const NodeAnswered& answer) {
  if (answer.node == kNoNode) {
    if (const auto phase = checks_.hear(answer)) checked(*phase, answer.status);
    return;
  }
  if (answer.node >= walks_.size()) return;
  Walk& walk = walks_[answer.node];
  switch (hear(walk, answer, retries_)) {
    case WalkNews::Nothing: return;
    case WalkNews::Retry:
      frames_.go_on(out_, walk.step, Severity::Warning, answer.node, answer.status);
      out_.push_back(ArmRetry{answer.node, walk.ask, walk.tries});
      return;
    case WalkNews::Passed:
      walk.state = Walk::State::Arrived;
      break;
    case WalkNews::Stopped: break;
  }
  if (walk.step == Phase::EvictNode) return evicted(answer.node, answer.status);
  cleaned(answer.node, answer.status);
}

void Destroy::on(const RetryDue& due) {
  if (due.node >= walks_.size()) return;
  if (wake(walks_[due.node], due)) out_.push_back(ask(walks_[due.node], due.node, walks_[due.node].step));
}

void Destroy::on(const Committed& done) {
  const bool ok = done.status == Error::None;
  const Severity severity = ok ? Severity::Informational : Severity::Fatal;
  if (done.change == Change::Condemn && state_ == State::Condemning) {
    frames_.end(out_, Phase::OfflineGroup, kNoNode, severity, done.status);
    if (ok) return condemned();
    state_ = State::Refused;
    out_.push_back(Finish{done.status});
  } else if (done.change == Change::Undo && state_ == State::Undoing) {
    if (!ok) status_ = done.status;
    frames_.end(out_, Phase::CoreGroupCleanup, kNoNode, severity, done.status);
    state_ = State::Done;
    out_.push_back(Finish{status_});
  }
}

void Destroy::begin_phase(Phase phase) {
  frames_.start(out_, phase);
  if (!checks_.put(out_, phase)) checked(phase, Error::None);
}

void Destroy::checked(Phase phase, Error status) {
  if (phase == Phase::CleanupCOs) {
    end_phase(phase, kNoNode, status);
    return begin_phase(Phase::CoreGroupCleanup);
  }
  const Change change = phase == Phase::OfflineGroup ? Change::Condemn : Change::Undo;
  if (status != Error::None) return on(Committed{change, status});
  out_.push_back(Commit{change});
}

void Destroy::condemned() {
  state_ = State::Cleaning;
  for (NodeIndex node = 0; node < walks_.size(); ++node) {
    frames_.start(out_, Phase::EvictNode, node);
    if (checks_.has(Phase::EvictNode)) out_.push_back(ask(walks_[node], node, Phase::EvictNode));
    else evicted(node, Error::None);
  }
  if (walks_.empty()) return undo();
  out_.push_back(ArmGrace{1});
}

void Destroy::end_phase(Phase phase, NodeIndex node, Error status) {
  if (status != Error::None) status_ = status;
  frames_.end(out_, phase, node, status == Error::None ? Severity::Informational : Severity::Warning, status);
}

void Destroy::evicted(NodeIndex node, Error status) {
  end_phase(Phase::EvictNode, node, status);
  frames_.start(out_, Phase::CleanupNode, node);
  out_.push_back(ask(walks_[node], node, Phase::CleanupNode));
}

void Destroy::cleaned(NodeIndex node, Error status) {
  end_phase(Phase::CleanupNode, node, status);
  if (std::none_of(walks_.begin(), walks_.end(), [](const Walk& walk) { return walk.moving(); })) undo();
}

void Destroy::undo() {
  for (NodeIndex node = 0; node < walks_.size(); ++node) {
    if (!walks_[node].moving()) continue;
    walks_[node].state = Walk::State::Stopped;
    end_phase(walks_[node].step, node, Error::Timeout);
    if (walks_[node].step == Phase::EvictNode) frames_.skip(1);
  }
  state_ = State::Undoing;
  begin_phase(Phase::CleanupCOs);
}

}  // namespace clus::membership

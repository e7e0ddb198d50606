#pragma once
// Lets the caller of a setup state machine delay or fail the cluster-wide phases, which otherwise pass at once. For the
// selected phases, the machine emits AskNode with kNoNode, and does the phase's work only after the answer.
#include <cstdint>
#include <optional>
#include <set>
#include <utility>

#include "membership/machine.hpp"

namespace clus::membership {

class Checks {
 public:
  explicit Checks(std::set<Phase> phases) : phases_(std::move(phases)) {}

  bool has(Phase phase) const { return phases_.contains(phase); }
  bool is_open() const { return open_.has_value(); }

  // Emits an AskNode effect if the phase is one of the selected phases, and returns whether it did. Only one such
  // request is outstanding at a time.
  bool put(Effects& out, Phase phase) {
    if (!has(phase)) return false;
    open_ = phase;
    out.push_back(AskNode{kNoNode, phase, ++ask_});
    return true;
  }

  // Accepts the answer to the outstanding request, and returns that request's phase. Returns nothing for a stale
  // answer.
  std::optional<Phase> hear(const NodeAnswered& answer) {
    return answer.ask == ask_ ? std::exchange(open_, std::nullopt) : std::nullopt;
  }

  void drop() { open_.reset(); }

 private:
  std::set<Phase> phases_;
  std::optional<Phase> open_;
  std::uint32_t ask_ = 0;
};

}  // namespace clus::membership

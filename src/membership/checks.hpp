#pragma once
// Phases that no node answers usually pass at once. The driver of a machine may name some that it wants to answer itself,
// late or with a failure. The machine then asks kNoNode when such a phase has begun, and does its work after the answer.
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

  // Asks about the phase if the driver wants that. Returns whether it has asked. One question is open at a time.
  bool put(Effects& out, Phase phase) {
    if (!has(phase)) return false;
    open_ = phase;
    out.push_back(AskNode{kNoNode, phase, ++ask_});
    return true;
  }

  // Returns the phase that is answered; nothing for an answer that is late.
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

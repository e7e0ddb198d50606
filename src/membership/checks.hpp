#pragma once
// Lets the driver of a setup call delay or fail cluster-wide phases, which otherwise pass at once. Before each selected
// phase, the setup state machine sends its driver a request (AskNode with kNoNode), and waits for the answer.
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

  // If `phase` is one of the phases that need approval, appends the request (AskNode) to `out` and returns true. Only
  // one request is outstanding at a time.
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

#pragma once
// A clock that is frozen at a past time, so that an overdue change is applied as of that time. It lives on the stack of
// one transaction, and borrows the real clock for the time zone.
#include "base/clock.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

class ReplayClock final : public Clock {
 public:
  ReplayClock(const Clock& real, Millis at_ms) : real_(real), at_ms_(at_ms) {}
  Millis now() const override { return at_ms_; }
  Millis utc_offset() const override { return real_.utc_offset(); }

 private:
  const Clock& real_;
  const Millis at_ms_;
};

// Returns a copy of `context` for applying overdue timers, with the clock `then`, which must outlive the copy.
inline Context looking_at(const Context& context, const Clock& then) {
  Context looking{context.store, context.random, then, context.simulation, context.whole};
  looking.warnings = context.warnings;
  looking.only_looks = true;
  return looking;
}

}  // namespace clus::model

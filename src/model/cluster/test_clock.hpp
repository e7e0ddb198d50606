#pragma once
// The clock that all clusters and processes of a state folder share: the system time, plus the offset by which tests
// have advanced it. The Engine owns the TestClock, its base clock and its store.
#include <functional>
#include <optional>
#include <string>

#include "base/sync.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

inline constexpr Millis kMostAdvance_ms = Millis{36'500} * 24 * 3'600'000;  // limit of the total offset: 100 years
inline constexpr int kMostClockSteps = 1'000'000;  // limit on the timers at which one advance_clock() stops
// The stops of one advance_clock() that each get their own commits, and so show all their events to notification ports.
inline constexpr int kSingleClockSteps = 1'000;

// Adds the offset stored by advance_clock() to a base clock. Thread-safe.
class TestClock final : public Clock {
 public:
  TestClock(const Clock& base, store::Store& store) : base_(base), store_(store) {}

  Millis now() const override { return advanced_ms() + base_.now(); }
  Millis utc_offset() const override { return base_.utc_offset(); }

  // Returns the total time by which tests have advanced the clock. Reads the store only after a change, and returns the
  // last known value if that read fails.
  Millis advanced_ms() const;

 private:
  const Clock& base_;
  store::Store& store_;
  mutable SharedMutex mutex_;
  mutable std::optional<std::uint64_t> change_count_;
  mutable Millis advanced_ms_ = 0;
};

// Advances the test clock by `by_ms`, stopping at each timer except repeated join attempts. `settle` runs a cluster's
// due timers after each commit of the clock. After kSingleClockSteps, one commit takes many stops at the timers of
// groups. Fails with InvalidParameter beyond kMostAdvance_ms, and with NoSystemResources after kMostClockSteps.
Status advance_clock(Context context, Millis by_ms, const std::function<Status(const std::string& cluster_id)>& settle);

}  // namespace clus::model

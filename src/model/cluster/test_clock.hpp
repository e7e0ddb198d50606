#pragma once
// The time of a state folder: that of the system, plus what tests have advanced. All its clusters and processes share it.
// The Engine owns it, and the base clock and the store that it refers to.
#include <functional>
#include <optional>
#include <string>

#include "base/sync.hpp"
#include "model/transaction.hpp"

namespace clus::model {

inline constexpr Millis kMostAdvance_ms = Millis{36'500} * 24 * 3'600'000;  // in all
inline constexpr int kMostClockSteps = 100'000;                             // of one advance

// Threads: any.
class TestClock final : public Clock {
 public:
  TestClock(const Clock& base, store::Store& store) : base_(base), store_(store) {}

  Millis now() const override { return advanced_ms() + base_.now(); }
  Millis utc_offset() const override { return base_.utc_offset(); }

  // Reads the store only after a change. While that fails, the last value holds.
  Millis advanced_ms() const;

 private:
  const Clock& base_;
  store::Store& store_;
  mutable SharedMutex mutex_;
  mutable std::optional<std::uint64_t> change_count_;
  mutable Millis advanced_ms_ = 0;
};

// Advances the TestClock of the context from timer to timer, and lets `settle` apply what is due in a cluster each time.
// So no process sees a timer late. InvalidParameter: beyond kMostAdvance_ms. NoSystemResources: after kMostClockSteps.
Status advance_clock(Context context, Millis by_ms, const std::function<Status(const std::string& cluster_id)>& settle);

}  // namespace clus::model

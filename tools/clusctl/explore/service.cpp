#include "explore/service.hpp"

namespace clusctl::explore {

ServiceRounds::Period ServiceRounds::period() const {
  if (journal_.disturbance.is_null()) return Period::Before;
  return outage_.lasts() ? Period::During : Period::After;
}

void ServiceRounds::step() {
  // How many rounds of workload and check must pass if no fault is injected. The second round reveals the API calls
  // that the service makes after handling its first piece of work.
  constexpr int kUndisturbedRounds = 2;
  if (!journal_.has_calls()) return;
  if (end_of_round_ && period_of_round_ == period()) {
    if (period() == Period::During) return;
    if (has_passed_) {
      has_recovered_ = period() == Period::After || ++passed_rounds_ == kUndisturbedRounds;
      if (has_recovered_) return;
    } else {
      has_passed_ = passes_("--check");
      if (has_passed_ || Clock::now() < *end_of_round_) return;
      patience_ *= 2;
    }
  }
  period_of_round_ = period();
  if (period() == Period::After) outage_.undo();
  ++round_;
  has_failed_workload_ = !passes_("--workload");
  has_passed_ = false;
  end_of_round_ = Clock::now() + patience_;
}

}  // namespace clusctl::explore

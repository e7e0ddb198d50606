#pragma once
// Ends a disturbance that cuts the program off from its cluster, because a correct program may wait for that. It does
// not end while the program retries without a pause.
// A trial's run owns it, and calls it in the main thread. What it is given outlives it.
#include <chrono>
#include <optional>

#include "explore/journal.hpp"
#include "process.hpp"

namespace clusctl::explore {

using Clock = std::chrono::steady_clock;

class Outage {
 public:
  Outage(const OwnStateFolder& folder, const Journal& journal) : folder_(folder), journal_(journal) {}

  bool lasts() const {
    return !is_undone_ && journal_.disturbance.is_object() && journal_.disturbance.value("cut_off", false);
  }
  void end_if_due();

  // Returns how long it lasts for a program that pauses; zero if there has been none.
  std::chrono::seconds length() const;

  // Undoes any disturbance that has happened: starts exactly the nodes that it has failed, and clears its faults.
  void undo();

 private:
  const OwnStateFolder& folder_;
  const Journal& journal_;
  std::optional<Clock::time_point> since_;
  std::size_t spins_ = 0;  // at that time
  bool is_undone_ = false;
};

}  // namespace clusctl::explore

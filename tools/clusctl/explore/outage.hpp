#pragma once
// Ends a disturbance that cuts the program off from its cluster, because a correct program may wait for that. It does
// not end while the program retries without a pause.
// A node that stays away after its reboot gets much longer, so that a program that does not wait for it is done by then.
// A trial's run owns it, and calls it in the main thread. What it is given outlives it.
#include <chrono>
#include <optional>

#include "explore/journal.hpp"
#include "process.hpp"

namespace clusctl::explore {

using Clock = std::chrono::steady_clock;

class Outage {
 public:
  Outage(const OwnStateFolder& folder, const Journal& journal, std::chrono::milliseconds timeout)
      : folder_(folder), journal_(journal), timeout_(timeout) {}

  bool lasts() const {
    return !is_undone_ && journal_.disturbance.is_object() && journal_.disturbance.value("cut_off", false);
  }
  void end_if_due();
  bool has_brought_node_back() const { return is_undone_ && keeps_node_away(); }

  // Returns how long it lasts for a program that pauses; zero if there has been none.
  std::chrono::milliseconds length() const;

  // Undoes any disturbance that has happened: starts exactly the nodes that it has failed, and clears its faults.
  void undo();

 private:
  bool keeps_node_away() const { return journal_.disturbance.contains("stays_away"); }

  const OwnStateFolder& folder_;
  const Journal& journal_;
  const std::chrono::milliseconds timeout_;  // of the run
  std::optional<Clock::time_point> since_;
  std::size_t spins_ = 0;  // at that time
  bool is_undone_ = false;
};

}  // namespace clusctl::explore

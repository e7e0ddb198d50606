#pragma once
// Measures how long each machine's heartbeat key has been missing, to decide when the machine is lost. Only time in
// which etcd responds counts, because no machine can restore its key otherwise.
#include <map>
#include <string>

#include "base/clock.hpp"
#include "store/store.hpp"

namespace clus::keeper {

inline constexpr Millis kLostAfter_ms = 3'000;

// The heartbeat keys of machines that fail together expire up to this far apart. Such machines are declared lost
// together, so that none inherits the vote and groups of another.
inline constexpr Millis kTogether_ms = 1'500;

class Absences {
 public:
  // Adds the time since the last call to each absence, but at most 500 ms, because a longer gap means that this process
  // or etcd stalled. Call it right after etcd has answered. Forgets machines that is_lost() was not asked about
  // meanwhile.
  void pass(Millis steady_ms);

  // Returns whether a machine's heartbeat key has been missing for kLostAfter_ms, and no other machine is about to be
  // lost with it. `arrived`, the revision at which the key was last created, identifies the absence.
  bool is_lost(const std::string& machine, store::Revision arrived);

  bool empty() const { return absences_.empty(); }
  void clear() { absences_.clear(); }

 private:
  struct Absence {
    Millis time_ms = -1;  // how long the heartbeat key has been missing; negative until the first pass()
    bool is_asked = false;
  };

  std::map<std::pair<std::string, store::Revision>, Absence> absences_;
  Millis last_ms_ = 0;
};

}  // namespace clus::keeper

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
  // Advances all absence timers; call it right after etcd has answered. A step counts at most 500 ms, because a longer
  // gap means that this process or etcd stalled. Drops machines not passed to is_lost() since the last call.
  void pass(Millis steady_ms);

  // Returns whether a machine's heartbeat key has been missing for long enough. `arrived` is the revision at which the
  // key was last created. A new absence starts counting at the next pass().
  bool is_lost(const std::string& machine, store::Revision arrived);

  bool empty() const { return absences_.empty(); }
  void clear() { absences_.clear(); }

 private:
  struct Absence {
    Millis time_ms = -1;  // duration so far; negative until the first pass()
    bool is_asked = false;
  };

  std::map<std::pair<std::string, store::Revision>, Absence> absences_;
  Millis last_ms_ = 0;
};

}  // namespace clus::keeper

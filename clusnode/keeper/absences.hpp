#pragma once
// Counts how long machines have been without their alive keys. Only time in which they could have taken them counts.
#include <map>
#include <string>

#include "base/clock.hpp"
#include "store/store.hpp"

namespace clus::keeper {

inline constexpr Millis kLostAfter_ms = 3'000;

// The keys of machines that die together go up to so far apart. The first waits for the others, which must not get its vote and groups.
inline constexpr Millis kTogether_ms = 1'500;

class Absences {
 public:
  // The site has just answered. Of a long time since the last call only a little counts: the keeper or the site stood still.
  // Forgets the machines that nobody has asked about since then.
  void pass(Millis steady_ms);

  // For a machine whose key is missing now: a model::IsLost. Its time begins with the next pass().
  bool is_lost(const std::string& machine, store::Revision arrived);

  bool empty() const { return absences_.empty(); }
  void clear() { absences_.clear(); }

 private:
  struct Absence {
    Millis time_ms = -1;  // below 0: it has not begun
    bool is_asked = false;
  };

  std::map<std::pair<std::string, store::Revision>, Absence> absences_;
  Millis last_ms_ = 0;
};

}  // namespace clus::keeper

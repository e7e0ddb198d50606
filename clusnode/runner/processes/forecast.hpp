#pragma once
// What can be known of a start without making it.
// A Forecaster owns a connection to systemd, and is for one thread.
#include <optional>
#include <vector>

#include "runner/grant.hpp"
#include "runner/processes/unit_needs.hpp"

namespace clus::runner::processes {

struct Forecast {
  Outcome start{};
  bool lingers = false;
};

// Its functions throw a Failure if systemd is silent for 10 seconds.
class Forecaster {
 public:
  Forecast of(const Grant& grant);

  // Returns describe_unmanaged() of each of the unit's unmanaged_needs().
  std::vector<std::string> dangers_of(const std::string& unit, const UnitNames& listed);

 private:
  Bus bus_{[](const std::string&) {}};
};

}  // namespace clus::runner::processes

#pragma once
// Predicts whether an application, unit or agent could start on this machine, without starting it. A Forecaster owns a
// connection to systemd, and is not thread-safe.
#include <optional>
#include <vector>

#include "runner/grant.hpp"
#include "runner/processes/unit_needs.hpp"

namespace clus::runner::processes {

// Predicts whether resources could start here. Methods throw a Failure if systemd does not answer within 10 seconds.
class Forecaster {
 public:
  Outcome of(const Grant& grant);

  // Returns a warning for each mount, swap area or service that the unit pulls in outside the cluster's control.
  std::vector<std::string> dangers_of(const std::string& unit, const UnitNames& listed);

 private:
  Bus bus_{[](const std::string&) {}};
};

}  // namespace clus::runner::processes

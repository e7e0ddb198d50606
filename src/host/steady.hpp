#pragma once
// The clock of resource hosts: monotonic real time, unaffected by a cluster's simulated clock.
#include <chrono>
#include <string>

#include "base/clock.hpp"

namespace clus::host {

class SteadyClock final : public Clock {
 public:
  Millis now() const override {
    using namespace std::chrono;
    return duration_cast<milliseconds>(steady_clock::now().time_since_epoch()).count();
  }
};

inline std::string in_ms(Millis time) { return std::to_string(time) + " ms"; }

}  // namespace clus::host

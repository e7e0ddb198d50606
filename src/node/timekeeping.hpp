#pragma once
// Keeps the SiteClock of a daemon in step, and writes it down for the programs of its machine.
#include "node/settings.hpp"
#include "node/site_clock.hpp"

namespace clus::node {

class Timekeeping {
 public:
  // Takes the time of the first voter that answers. So a daemon has it before it serves, and before it can become the keeper.
  Timekeeping(Files files, const Settings& settings, Tls tls);

  const Clock& clock() const { return clock_; }

  // To be called once a second. `keeper` is empty when none is known.
  void round(const Settings& settings, const std::string& keeper);

 private:
  bool follow(const Settings& settings, const Machine& machine);
  void publish();

  const Files files_;
  const Tls tls_;
  const SystemClock own_{};
  SiteClock clock_{own_};
  ClockSetting published_;
  std::string followed_;  // the keeper that was asked last
  Millis ask_again_ms_ = 0;
};

}  // namespace clus::node

#pragma once
// Keeps the SiteClock of a daemon in step, and writes it down for the programs of its machine.
#include <mutex>

#include "net/kept_connections.hpp"
#include "node/host/settings.hpp"
#include "node/site/site_clock.hpp"

namespace clus::node {

class Timekeeping {
 public:
  Timekeeping(Files files, Tls tls);

  const SiteClock& clock() const { return clock_; }

  // Sets the clock, unless it is set: by the first voter that has the time, else by this machine. To be called when a majority has been
  // reached, and before the daemon serves or is elected.
  void begin(const Settings& settings);

  // To be called once a second. `keeper` is empty when none is known.
  void round(const Settings& settings, const std::string& keeper);

 private:
  void follow(const Settings& settings, const Machine& machine);
  void publish();

  const Files files_;
  const Tls tls_;
  net::KeptConnections connections_;
  const SystemClock own_{};
  SiteClock clock_{own_};
  std::mutex mutex_;  // of setting it, and of what follows
  ClockSetting published_;
};

}  // namespace clus::node

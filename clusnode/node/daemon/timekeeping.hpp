#pragma once
// Synchronizes the daemon's SiteClock with the site's time, and publishes it in a file for local programs.
#include <mutex>

#include "net/kept_connections.hpp"
#include "node/host/settings.hpp"
#include "node/site/site_clock.hpp"

namespace clus::node {

class Timekeeping {
 public:
  Timekeeping(Files files, Tls tls);

  const SiteClock& clock() const { return clock_; }

  // Sets the clock, unless it is already set, from the first voter that knows the site's time, or else from this
  // machine's clock. Call this after reaching a majority, and before the daemon serves or is elected.
  void begin(const Settings& settings);

  // Synchronizes the clock with the elected machine `keeper`, or with the system clock if that is this machine. An
  // empty name does nothing. Call this once per second.
  void round(const Settings& settings, const std::string& keeper);

 private:
  void follow(const Settings& settings, const Machine& machine);
  void publish();

  const Files files_;
  const Tls tls_;
  net::KeptConnections connections_;
  const SystemClock own_{};
  SiteClock clock_{own_};
  std::mutex mutex_;  // serializes setting clock_, and guards published_
  ClockSetting published_;
};

}  // namespace clus::node

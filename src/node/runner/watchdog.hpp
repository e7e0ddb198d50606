#pragma once
// The device that resets the machine unless it is fed. It is armed only while something runs that may linger. A process
// that is killed leaves it armed. May be used from several threads.
#include <mutex>

#include "runner/permissions/permissions.hpp"

namespace clus::node {

class Watchdog {
 public:
  Watchdog() = default;
  ~Watchdog();
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;

  // Returns the time that the device takes, which may be longer than was asked for. Throws a Refusal.
  Millis arm(const runner::Watchdog& wanted);
  void feed();
  void disarm();

 private:
  std::mutex mutex_;
  int device_ = -1;
  Millis timeout_ms_ = 0;
};

}  // namespace clus::node

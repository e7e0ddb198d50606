#pragma once
// The watchdog device, which resets the machine unless it is fed. It is armed only for resources that require fencing.
// The lease holder's process feeds it, so feeding ends with the lease, and a killed process leaves it armed.
#include <mutex>

#include "node/daemon/rounds.hpp"
#include "node/host/files.hpp"
#include "node/runner/armed_device.hpp"
#include "runner/permissions/permissions.hpp"

namespace clus::node {

class Watchdog {
 public:
  // `mark` is a file that exists while the watchdog is armed, and that a reboot removes.
  Watchdog(Path mark, const ArmedDevice& armed) : mark_(std::move(mark)), armed_(armed) {}
  ~Watchdog();
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;

  // Arms the watchdog and starts feeding it. Returns the device's actual timeout, which may be longer than requested.
  // Throws if the device is unusable.
  Millis arm(const runner::Watchdog& wanted);
  void disarm();
  // Returns whether an earlier lease has left the watchdog armed, and this lease has not armed it since.
  bool is_left_armed() const { return is_left_armed_; }

 private:
  void feed();

  const Path mark_;
  const ArmedDevice& armed_;
  bool is_left_armed_ = exists(mark_);
  std::mutex mutex_;
  int device_ = -1;
  Millis timeout_ms_ = 0;
  std::optional<Rounds> feeding_;
};

}  // namespace clus::node

#pragma once
// The device that resets the machine unless it is fed. It is armed only while something runs that may linger. A process
// that is killed leaves it armed. It is fed as long as the process lives, which is no longer than its shift.
#include <mutex>

#include "node/daemon/rounds.hpp"
#include "node/host/files.hpp"
#include "node/runner/armed_device.hpp"
#include "runner/permissions/permissions.hpp"

namespace clus::node {

class Watchdog {
 public:
  // `mark` is a file that stands while the device is armed, and that a reboot removes.
  Watchdog(Path mark, const ArmedDevice& armed) : mark_(std::move(mark)), armed_(armed) {}
  ~Watchdog();
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;

  // Returns the time that the device takes, which may be longer than was asked for. Throws a Refusal.
  Millis arm(const runner::Watchdog& wanted);
  void disarm();
  bool is_left_armed() const { return is_left_armed_; }  // by an earlier shift, and not touched since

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

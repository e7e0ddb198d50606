#pragma once
// Sends sd_notify(3) messages to systemd. Does nothing without systemd.
#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace clus::node {

class ServiceManager {
 public:
  // Reads and unsets systemd's environment variables, so that no child can notify for this process. No other thread may
  // be running.
  ServiceManager();

  bool listens() const { return !socket_.empty(); }
  std::optional<std::chrono::microseconds> watchdog() const { return watchdog_; }  // systemd's watchdog timeout, if any

  void tell(std::string_view state) const;

 private:
  std::string socket_;
  std::optional<std::chrono::microseconds> watchdog_;
};

}  // namespace clus::node

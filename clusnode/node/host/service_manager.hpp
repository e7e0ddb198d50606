#pragma once
// The line to systemd, as sd_notify(3) describes it. Without systemd it does nothing.
#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace clus::node {

class ServiceManager {
 public:
  // Takes its variables out of the environment, so that no child speaks for this process. No other thread may run.
  ServiceManager();

  bool listens() const { return !socket_.empty(); }
  std::optional<std::chrono::microseconds> watchdog() const { return watchdog_; }  // it waits so long for a sign

  void tell(std::string_view state) const;

 private:
  std::string socket_;
  std::optional<std::chrono::microseconds> watchdog_;
};

}  // namespace clus::node

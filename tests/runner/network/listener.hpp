#pragma once
// Keeps what a driver says between calls.
#include <mutex>
#include <string>

#include "runner/driver.hpp"

namespace clus::runner {

class Listener {
 public:
  Voice voice() {
    return {[this](const Outcome& outcome) { note("fails " + std::to_string(to_win32(outcome.status))); },
            [this](const std::map<std::string, std::string>& values) {
              for (const auto& [name, value] : values) note(name + ' ' + value);
            }};
  }

  std::string heard() {
    const std::lock_guard lock(mutex_);
    return heard_;
  }

 private:
  void note(const std::string& words) {
    const std::lock_guard lock(mutex_);
    heard_ += heard_.empty() ? words : ", " + words;
  }

  std::mutex mutex_;
  std::string heard_;
};

}  // namespace clus::runner

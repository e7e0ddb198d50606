#pragma once
// Notices when a systemd unit stops or restarts. Queries systemd only after it has signalled a change.
#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <thread>

#include "runner/processes/unit.hpp"

namespace clus::runner::processes {

// Returns a failure if the unit has stopped or restarted since Unit::run() returned `run`. Throws a Failure if systemd
// does not answer.
Outcome verify_run(const Unit& unit, const std::string& run);

class UnitWatch {
 public:
  using Listener = std::function<void(const Outcome&)>;

  UnitWatch();

  Bus& bus() { return bus_; }

  void add(const std::string& unit, const std::string& run, const void* owner, Listener listener);
  void remove(const void* owner);  // stops watching; the owner's listener is not called afterwards

 private:
  struct Watched {
    std::string unit, path, run;
    Listener listener;
    bool has_changed = true;
  };

  void hear(const std::string& path);
  void follow(const std::stop_token& token);

  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::map<const void*, Watched> watched_;
  Bus bus_;
  std::jthread thread_;
};

}  // namespace clus::runner::processes

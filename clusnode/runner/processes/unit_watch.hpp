#pragma once
// Notices when a unit ends. It asks systemd only after systemd has told of a change.
#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <thread>

#include "runner/processes/unit.hpp"

namespace clus::runner::processes {

// Returns the failure of a unit that is not in this run any more. Throws a Failure if systemd does not tell.
Outcome verify_run(const Unit& unit, const std::string& run);

class UnitWatch {
 public:
  using Listener = std::function<void(const Outcome&)>;

  UnitWatch();

  Bus& bus() { return bus_; }

  void add(const std::string& unit, const std::string& run, const void* owner, Listener listener);
  void remove(const void* owner);  // its listener is not called afterwards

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

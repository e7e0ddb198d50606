#pragma once
// What starts, checks and stops one run of a resource. Each start gets a new driver.
//
//   - One call runs at a time, in a thread that may end after the call. So a call may block.
//   - A call whose token is stopped returns soon, with any outcome. terminate() follows.
//   - After a failure of any kind, terminate() is called until it succeeds. It may also be the only call.
//     After a failure during maintenance, stop() or a check may come instead.
//   - All that a driver starts ends when the runner's process is killed. An address ends by its lifetime instead.
//     A resource that requires fencing may outlast the runner, so that the next one can stop it.
#include <functional>
#include <map>
#include <stop_token>
#include <string>

#include "base/error.hpp"

namespace clus::runner {

struct Outcome {
  Error status = Error::None;
  std::string why{};  // of a failure, with the remedy, in whole sentences
  bool operator==(const Outcome&) const = default;
};

inline constexpr char kConfirmedByRoot[] = "Root confirmed that it has stopped.";  // why a stop is forgiven

// AfterMaintenance: root may have restarted the resource. The driver forgets its failures, and checks what runs now.
enum class Check { LooksAlive, IsAlive, AfterMaintenance };

// How a driver speaks between calls: from any thread, until it is destroyed. Neither blocks.
struct Voice {
  std::function<void(const Outcome&)> fails;  // between a start that succeeds and the call that stops it
  std::function<void(const std::map<std::string, std::string>&)> finds;  // values of read-only properties
};

class Driver {
 public:
  virtual ~Driver() = default;

  virtual Outcome start(std::stop_token token) = 0;
  virtual Outcome check(Check check, std::stop_token token) = 0;

  // Both succeed only when nothing of the resource is left on the machine. A success with a `why` forgives a stop that
  // has failed, and gives the reason.
  virtual Outcome stop(std::stop_token token) = 0;
  virtual Outcome terminate(std::stop_token token) = 0;

  // Between calls. Returns whether the kernel holds a process that was killed, so that terminate() could not succeed.
  virtual bool is_blocked() { return false; }

  // Also during a call. Root has stopped the resource, which the next terminate() believes unless it finds it running.
  virtual void confirm_stopped() {}
};

}  // namespace clus::runner

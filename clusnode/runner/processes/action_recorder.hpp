#pragma once
// The recorder is a process between the runner and an action of an OCF resource agent. It records the action's start
// and result. In a cgroup, it does so even if the runner is killed meanwhile, as when its lease expires.
//
//   runner --- clusapi-action --- AGENT stop
//
// The recorder is a fork of the runner that only makes system calls. A shell in its place would drop the parameters
// whose names are not identifiers, and could not tell a signal from an exit status.
#include <functional>

#include "base/clock.hpp"
#include "base/descriptor.hpp"
#include "runner/processes/command.hpp"

namespace clus::runner::processes {

// What the recorder process does before and after an agent's action. Both callbacks are optional, may only make system
// calls, and get a descriptor of `file`.
struct Recording {
  Descriptor file{};                       // the recorder keeps this file open until the action has ended
  std::function<bool(int file)> before{};  // runs before the action, which is skipped if it returns false

  // Runs after the action has exited, but not if a signal killed it.
  std::function<void(int file, int status)> after{};
};

// Wraps an agent's action in a recorder process, which leads the action's session and exits with its status or signal.
// If the runner is gone, the recorder kills the action after `timeout_ms`. `recording` must outlive the launch.
Command recorded(Command action, const Recording& recording, Millis timeout_ms);

}  // namespace clus::runner::processes

#pragma once
// A process between the runner and an agent's action. It records the action's begin and result, which a runner that
// loses its lease meanwhile could not do.
//
//   runner --- clusapi-action --- AGENT stop
//
// The recorder is a copy of the runner that only makes system calls. A shell in its place would drop the parameters
// whose names are not identifiers, and could not tell a signal from an exit status.
#include <functional>

#include "base/clock.hpp"
#include "base/descriptor.hpp"
#include "runner/processes/command.hpp"

namespace clus::runner::processes {

// Both functions are optional. They run in the recorder, where they may only make system calls. Each gets a descriptor of `file`.
struct Recording {
  Descriptor file{};                                  // the recorder keeps this file open until the action has ended
  std::function<bool(int file)> before{};             // false: the action does not begin
  std::function<void(int file, int status)> after{};  // not for an action that a signal has ended
};

// Returns the command with a recorder, which leads the action's session and ends as the action does. Once the
// runner is gone, the recorder kills the action after the timeout. `recording` must outlive the command's launch.
Command recorded(Command action, const Recording& recording, Millis timeout_ms);

}  // namespace clus::runner::processes

#pragma once
// A program to run, and its way from fork to exec. It inherits no signal, variable, descriptor or umask of the runner.
#include <sys/types.h>

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/spawn.hpp"
#include "runner/processes/account.hpp"
#include "runner/processes/failures.hpp"

namespace clus::runner::processes {

struct Command {
  std::vector<std::string> arguments{};  // the first is an absolute path
  std::vector<std::string> environment{};
  std::string directory = "/";
  std::optional<Account> account{};
  int input = -1;          // a descriptor that stays the caller's; -1: there is no input
  int control_group = -1;  // likewise, of a file cgroup.procs; -1: it stays in the runner's

  // Runs in the child, where it may only make system calls. A failure leaves its cause in errno.
  std::function<bool()> prepare{};
};

struct Streams {
  int input = -1, output = -1;
  int report = -1;  // as in SpawnOptions
};

// Returns the child, which leads a session of its own. Throws a Failure.
pid_t launch(const Command& command, const Streams& streams);

Failure explain(const Command& command, const SpawnFailure& mishap);

// Returns words such as "ended with status 3" and "was killed by signal 9 (SIGKILL)".
std::string ending_text(bool by_signal, int number);

}  // namespace clus::runner::processes

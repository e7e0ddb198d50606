#pragma once
// Starts a program by fork and exec. The program inherits none of the runner's signal settings, environment,
// descriptors or umask.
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
  std::vector<std::string> arguments{};  // the first is the program's absolute path
  std::vector<std::string> environment{};
  std::string directory = "/";
  std::optional<Account> account{};
  int input = -1;          // descriptor for standard input, owned by the caller; -1: empty input
  int control_group = -1;  // descriptor of the cgroup.procs to join; -1: stay in the runner's cgroup

  // Optional hook that runs in the child before exec, and may only make system calls. On failure it returns false and
  // sets errno.
  std::function<bool()> prepare{};
};

struct Streams {
  int input = -1, output = -1;
  int report = -1;  // pipe on which the child reports a failure before exec; see SpawnOptions
};

// Starts the command as the leader of a new session, and returns its process ID. Throws a Failure.
pid_t launch(const Command& command, const Streams& streams);

Failure explain(const Command& command, const SpawnFailure& mishap);

// Describes how a process ended, as in "ended with status 3" or "was killed by signal 9 (SIGKILL)".
std::string ending_text(bool by_signal, int number);

}  // namespace clus::runner::processes

#pragma once
// Starts child processes. Failures are thrown.
//
// The system user can edit the setting that names the etcd program. So once root has opened a file of that user,
// children run as that user, who is first given the data folder. Only Detached children and those of the
// ..._as_caller() functions stay root.
#include <sys/types.h>

#include <chrono>
#include <functional>
#include <string>
#include <vector>

#include "node/host/files.hpp"

namespace clus::node {

using Command = std::vector<std::string>;

enum class Lifetime {
  EndsWithThisThread,
  // Like EndsWithThisThread, but the child stays in this session to share its priority, unless the session has a
  // terminal.
  PartOfThisService,
  Detached
};

// Starts a program, and returns its process ID. Its output and errors go to `output`, or are discarded for -1. It
// inherits no other descriptors.
pid_t spawn(const Command& command, int output, Lifetime lifetime);

// Runs a program, and returns whether it exited with status 0.
bool succeeds(const Command& command, int output);

// Like succeeds(), but never drops root. For system tools only: the command must not come from a file.
bool succeeds_as_caller(const Command& command, int output);

// Returns a command that runs this executable with `arguments` and the same --root.
Command own_command(const Files& files, Command arguments);

// Starts a command from own_command() without dropping root. The child is killed when this thread exits.
pid_t spawn_as_caller(const Command& command, int output);

// Throws a Refusal if `program` is an absolute path that this process's user may not execute.
void require_reach(const std::string& program);

// Polls `condition` until it is true, and returns false if `limit` passes first.
bool soon(std::chrono::milliseconds limit, const std::function<bool()>& condition);

}  // namespace clus::node

#pragma once
// Programs that clusnode starts. Failures are thrown.
//
// The system user can write which program is etcd. So once root has opened a file of that user, the programs that it
// starts run as that user, and the data is handed over first. Only a Detached one and those ..._as_caller() stay root.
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
  PartOfThisService,  // the same, but in this session and so at its priority, unless that would give it a terminal
  Detached
};

// Starts a program that has no file of this process but `output`; -1: none.
pid_t spawn(const Command& command, int output, Lifetime lifetime);

// Returns whether it has ended with status 0.
bool succeeds(const Command& command, int output);

// The same for a tool of the system that needs root. No file may have named it.
bool succeeds_as_caller(const Command& command, int output);

// Returns the command that runs this program again, for the same machine.
Command own_command(const Files& files, Command arguments);

pid_t spawn_as_caller(const Command& command, int output);  // one of those; it ends with this thread

// Refuses a program whose path is closed to the user of this process. Every start does so, too.
void require_reach(const std::string& program);

// Returns whether the condition has become true in time.
bool soon(std::chrono::milliseconds limit, const std::function<bool()>& condition);

}  // namespace clus::node

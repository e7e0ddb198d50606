#pragma once
// Programs that clusnode starts. Failures are thrown.
#include <sys/types.h>

#include <chrono>
#include <functional>
#include <string>
#include <vector>

namespace clus::node {

using Command = std::vector<std::string>;

enum class Lifetime { EndsWithThisThread, Detached };

// Starts a program that has no file of this process but `output`; -1: none.
pid_t spawn(const Command& command, int output, Lifetime lifetime);

// Returns whether it has ended with status 0.
bool succeeds(const Command& command, int output);

// Puts the program in the place of this one.
[[noreturn]] void become(const Command& command);

// Returns whether the condition has become true in time.
bool soon(std::chrono::milliseconds limit, const std::function<bool()>& condition);

}  // namespace clus::node

#pragma once
// The option --sandbox. It contains careless programs, not hostile ones.
//
//   clusctl (outside) --> bwrap --> clusctl (inside, with the same command line) --> the command
//
// The whole run happens inside, so resource DLLs and the checks of `explore` are contained too, and share the command's
// loopback. The process outside forwards signals, and owns the *shared folder*, in which the state folder is created.
// If it is killed, the sandbox ends with it. mounts.hpp says which files the sandbox sees.
#include <string>

#include "command.hpp"

namespace clusctl::sandbox {

// Throws WrongUsage if the options do not fit together.
void check_options(const Call& call);

// Returns whether this process must call repeat_inside() instead of doing the work.
bool is_needed(const Call& call);

struct Outcome {
  int status = 0;
  std::string result;  // what the process inside has handed over
};

// Runs the command line of this process in a new sandbox, which can also read `file`. Throws a Failure with the remedy
// if the sandbox cannot be set up. Nothing has run then.
Outcome repeat_inside(const Call& call, const std::string& file = {});

// In the process that repeat_inside() has started, reports that the sandbox is set up. Call it first in any process.
void arrive();

// Returns the shared folder in that process, and otherwise an empty string.
const std::string& shared_folder();

void hand_over(const std::string& result);

}  // namespace clusctl::sandbox

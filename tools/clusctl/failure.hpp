#pragma once
// How a command ends early.
#include <string>

#include "client/calls.hpp"

namespace clusctl {

// The exit statuses of the program, beside those of `watch` and `run`.
enum Exit : int { kDone = 0, kFailed = 1, kTimeUp = 2, kWrongUsage = 64 };

struct Failure {
  int status = kFailed;
  std::string text;            // what has failed
  std::string hint;            // what the user may do about it; may be empty
  DWORD code = ERROR_SUCCESS;  // of the call that has failed, if it was one
  std::string cause{};         // `text` without that code
};

// The failure of a call that has just been made on this thread: the library is asked for the cause, which the next call forgets.
Failure failure(DWORD code, std::string hint = {});

// One of no such call, with its cause if that is known.
Failure failure_for(DWORD code, const char* cause);

// Throws the failure of a call unless it was a success.
using clus::client::check;

struct WrongUsage {
  std::string text;
  std::string command;  // whose help tells more; empty: that of the program
};

}  // namespace clusctl

#pragma once
// What `run` shows and keeps when its command has ended.
#include <cstdint>
#include <string>
#include <vector>

#include "command.hpp"
#include "process.hpp"

namespace clusctl {

std::vector<std::string> keep_words();

class RunReport {
 public:
  // Made once the folder is there, and before anything is logged. Throws WrongUsage for a wrong value of --keep.
  RunReport(const Call& call, OwnStateFolder& folder);

  // Marks the folder as unused. Called after the set-up, just before the command starts.
  void begin() const;

  // Shows the log if the command failed, warns if it never opened the folder, and keeps the folder as --keep says.
  // The expected status needs no log. Returns the status.
  int finish(int status, int expected) const;

 private:
  OwnStateFolder& folder_;
  std::string keep_, log_;
  std::int64_t log_begin_ = 0;  // a log outside the folder has the lines of earlier runs
};

}  // namespace clusctl

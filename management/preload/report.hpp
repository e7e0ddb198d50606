#pragma once
// Carries warnings from all processes of a run to clusctl. Their standard error would not do: test runners hide it.
//
// clusctl owns the Report, and reads it from one thread. Any thread of any process may call report().
#include <set>
#include <string>
#include <vector>

#include "preload/handle.hpp"

namespace clus::preload {

// Sends one line to the Report of the run. A process that cannot reach it writes to its standard error instead.
void report(const std::wstring& warning);

// A temporary file that receives the warnings of this process and of all that it starts from now on.
class Report {
 public:
  explicit Report(const std::wstring& path);

  // Returns the new warnings as UTF-8, without repetitions.
  std::vector<std::string> take_warnings();

 private:
  Handle file_;
  std::string unread_;
  std::set<std::string> seen_;
};

}  // namespace clus::preload

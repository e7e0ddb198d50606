#pragma once
// Carries warnings from all processes of a `clusctl run` to clusctl, through a file, because test runners hide standard
// error.
//
// clusctl owns the Report, and reads it from one thread. Any thread of any process may call report().
#include <set>
#include <string>
#include <vector>

#include "preload/handle.hpp"

namespace clus::preload {

// Sends a one-line warning to `clusctl run`. Writes it to standard error instead if the report file is unavailable.
void report(const std::wstring& warning);

// A temporary file that collects the warnings of this process and of all processes that it starts from now on.
class Report {
 public:
  explicit Report(const std::wstring& path);

  // Returns the warnings that have arrived since the last call, as UTF-8. Each distinct warning is returned only once.
  std::vector<std::string> take_warnings();

 private:
  Handle file_;
  std::string unread_;
  std::set<std::string> seen_;
};

}  // namespace clus::preload

#pragma once
// clusctl's side of the file that ties an agent to its fixture. launch/agent.hpp has the rules.
#include <fstream>

#include "process.hpp"

#if !defined(_WIN32)
#include <unistd.h>
#endif

namespace clusctl {

class Lifeline {
 public:
  // Without a file, it always holds.
  explicit Lifeline(const std::string& file) : file_(system_path(file)) {}

  // May be repeated.
  void report_start() {
    if (!file_.empty() && !has_reported_) has_reported_ = std::ofstream(file_).is_open();
  }

  bool holds() const {
    if (file_.empty()) return true;
#if !defined(_WIN32)
    if (getppid() != parent_) return false;
#endif
    std::error_code ignored;
    return exists(file_, ignored);
  }

 private:
  const std::filesystem::path file_;
  bool has_reported_ = false;
#if !defined(_WIN32)  // on Windows, the fixture's job ends this process
  const pid_t parent_ = getppid();
#endif
};

}  // namespace clusctl

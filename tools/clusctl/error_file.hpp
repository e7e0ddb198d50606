#pragma once
// Standard error in a file, for a PowerShell session: its client takes any line of that stream for a broken connection.
#include <string>

namespace clusctl {

// While it lives, this process and those that it starts append their standard error to the file.
// Nothing changes if the name is empty, or the file cannot be opened.
class ErrorFile {
 public:
  explicit ErrorFile(const std::string& file);
  ~ErrorFile();
  ErrorFile(const ErrorFile&) = delete;
  ErrorFile& operator=(const ErrorFile&) = delete;

 private:
  int before_ = -1;  // a copy of the earlier descriptor
};

}  // namespace clusctl

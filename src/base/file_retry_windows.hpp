#pragma once
// Retries file operations that another program blocks. Virus scanners, indexers and backups keep files open for a
// moment. Meanwhile other programs get a sharing violation or, if the file has been deleted, ERROR_ACCESS_DENIED
// (DeleteFileW, Remarks).
#include <string>

#include "base/process_identity.hpp"

namespace clus {

class FileRetry {
 public:
  // Call after a failed attempt. Sleeps briefly and returns true if the last error may be transient. Returns false if
  // the error is permanent, or after two seconds of pauses. Preserves the last error.
  bool pause(const std::wstring& path) noexcept;

  // Pauses after a failure that the caller knows to be transient. Returns false if waiting has taken two seconds.
  bool pause() noexcept;

  bool has_timed_out() const noexcept;

 private:
  bool is_transient(unsigned long error, const std::wstring& path) noexcept;

  int pauses_ = 0;
  bool was_missing_ = false;
};

// Runs an operation on a file under the account of the process, and repeats it while another program is in the way.
// `attempt` returns whether it has succeeded. After a failure, the last error is that of the last attempt.
template <class Attempt>
bool access_file(const std::wstring& path, const Attempt& attempt) {
  const ProcessIdentity identity;
  FileRetry retry;
  while (!attempt()) {
    if (!retry.pause(path)) return false;
  }
  return true;
}

}  // namespace clus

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

  // Sleeps briefly before a retry, and returns true. Returns false without sleeping once the pauses total two seconds.
  bool pause() noexcept;

  bool has_timed_out() const noexcept;

 private:
  bool is_transient(unsigned long error, const std::wstring& path) noexcept;

  int pauses_ = 0;
  bool was_missing_ = false;
};

// Runs the file operation `attempt` without impersonation, and retries for up to two seconds while another process
// blocks the file. Returns whether an attempt returned true. On failure, GetLastError() has the last attempt's error.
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

#include "base/file_retry_windows.hpp"

#include <windows.h>

#include <utility>

namespace clus {
namespace {

constexpr int kMaxPauses = 200;
constexpr DWORD kPause_ms = 10;

}  // namespace

bool FileRetry::pause(const std::wstring& path) noexcept {
  const DWORD error = GetLastError();
  const bool retries = is_transient(error, path) && pause();
  SetLastError(error);
  return retries;
}

bool FileRetry::pause() noexcept {
  if (has_timed_out()) return false;
  ++pauses_;
  Sleep(kPause_ms);
  return true;
}

bool FileRetry::has_timed_out() const noexcept { return pauses_ == kMaxPauses; }

// Returns whether a retry may succeed. Win32 does not distinguish a pending deletion from a missing permission, so
// ERROR_ACCESS_DENIED counts as transient except in obvious cases, such as a read-only file.
bool FileRetry::is_transient(unsigned long error, const std::wstring& path) noexcept {
  if (error == ERROR_SHARING_VIOLATION || error == ERROR_LOCK_VIOLATION || error == ERROR_DELETE_PENDING) return true;
  if (error != ERROR_ACCESS_DENIED) return false;
  const DWORD attributes = GetFileAttributesW(path.c_str());
  if (attributes != INVALID_FILE_ATTRIBUTES)
    return (attributes & (FILE_ATTRIBUTE_DIRECTORY | FILE_ATTRIBUTE_READONLY)) == 0;
  // If the file is missing, either its deletion has just completed, or the folder does not allow new files. So retry
  // only once in that case.
  return GetLastError() != ERROR_FILE_NOT_FOUND || !std::exchange(was_missing_, true);
}

}  // namespace clus

#pragma once
#include <cerrno>

namespace clus {

// Restores errno at the end of its scope. Outside Windows, callers read the API's last error from errno, so a
// successful call must not expose the errno of its own system calls.
#if defined(_WIN32)
struct KeptErrno {};
#else
class KeptErrno {
 public:
  KeptErrno() = default;
  ~KeptErrno() { errno = code_; }
  KeptErrno(const KeptErrno&) = delete;
  KeptErrno& operator=(const KeptErrno&) = delete;

 private:
  const int code_ = errno;
};
#endif

}  // namespace clus

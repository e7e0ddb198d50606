#pragma once
#include <cerrno>

namespace clus {

// Restores errno at the end of its scope. Outside Windows, errno is a caller's view of the last error, so a call that
// succeeds must not leave that of its system calls.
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

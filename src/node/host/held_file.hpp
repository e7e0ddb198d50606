#pragma once
// A file descriptor that is closed with this object. Closing leaves errno as it is.
#include <unistd.h>

#include <cerrno>
#include <utility>

namespace clus::node {

class HeldFile {
 public:
  explicit HeldFile(int descriptor) : descriptor_(descriptor) {}  // -1: none
  ~HeldFile() {
    const int code = errno;
    if (descriptor_ >= 0) ::close(descriptor_);
    errno = code;
  }
  HeldFile(const HeldFile&) = delete;
  HeldFile& operator=(const HeldFile&) = delete;

  explicit operator bool() const { return descriptor_ >= 0; }
  int operator*() const { return descriptor_; }
  int release() { return std::exchange(descriptor_, -1); }

 private:
  int descriptor_;
};

}  // namespace clus::node

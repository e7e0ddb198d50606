#pragma once
// Owns a POSIX file descriptor, and closes it on destruction without changing errno.
#include <unistd.h>

#include <cerrno>
#include <utility>

namespace clus {

class Descriptor {
 public:
  Descriptor() = default;
  explicit Descriptor(long number) : number_(static_cast<int>(number)) {}  // -1 means no descriptor
  Descriptor(Descriptor&& other) noexcept : number_(other.release()) {}
  Descriptor& operator=(Descriptor&& other) noexcept {
    std::swap(number_, other.number_);
    return *this;
  }
  ~Descriptor() {
    const int code = errno;
    if (number_ >= 0) ::close(number_);
    errno = code;
  }

  explicit operator bool() const { return number_ >= 0; }
  int operator*() const { return number_; }
  int release() { return std::exchange(number_, -1); }

 private:
  int number_ = -1;
};

}  // namespace clus

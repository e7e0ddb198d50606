#include <fcntl.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>

#include "base/cause.hpp"
#include "notify/waitable.hpp"
#include "store/descriptors.hpp"

namespace clus::notify {

// A program that has closed its standard streams gets their numbers again, and the first of them is no handle.
Status Waitable::open() {
  int file = ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
  int code = errno;
  if (file >= 0 && file <= STDERR_FILENO) {
    const int higher = ::fcntl(file, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
    code = errno;
    ::close(file);
    file = higher;
  }
  if (file < 0) {
    const char* const lack = store::lack_of_descriptors(code);
    return cause::keep(Error::NotEnoughMemory, lack ? lack : "There is not enough memory for the event handle of a port.");
  }
  system_ = file;
  is_open_ = true;
  return {};
}

void Waitable::set(bool signalled) {
  if (!is_open_ || signalled == is_set_) return;
  std::uint64_t count = 1;
  const auto moved = signalled ? ::write(static_cast<int>(system_), &count, sizeof count)
                               : ::read(static_cast<int>(system_), &count, sizeof count);
  is_set_ = moved > 0 ? signalled : is_set_ && signalled;   // a program may have read it by itself
}

void Waitable::close() {
  if (is_open_) ::close(static_cast<int>(system_));
  is_open_ = is_set_ = false;
}

void* Waitable::handle() const { return reinterpret_cast<void*>(system_); }

}  // namespace clus::notify

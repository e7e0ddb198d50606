#include <time.h>

#include <cerrno>

#include "base/sleep.hpp"

namespace clus {

void sleep_us(std::int64_t us) noexcept {
  timespec time{static_cast<time_t>(us / 1'000'000), static_cast<long>(us % 1'000'000 * 1'000)};
  while (nanosleep(&time, &time) != 0 && errno == EINTR) {
  }
}

}  // namespace clus

// Preloaded, it sets the clock of a machine ahead by the seconds in /etc/clock-skew. Namespaces share the real clock.
#include <dlfcn.h>

#include <cstdio>
#include <cstdlib>
#include <ctime>

namespace {

long read_skew() {
  std::FILE* const file = std::fopen("/etc/clock-skew", "re");
  if (file == nullptr) return 0;
  char text[32];
  const long seconds = std::fgets(text, sizeof text, file) != nullptr ? std::strtol(text, nullptr, 10) : 0;
  std::fclose(file);
  return seconds;
}

}  // namespace

extern "C" [[gnu::visibility("default")]] int clock_gettime(clockid_t clock, timespec* now) noexcept {
  static const auto kReal = reinterpret_cast<decltype(&clock_gettime)>(::dlsym(RTLD_NEXT, "clock_gettime"));
  static const long kSkew = read_skew();
  const int result = kReal(clock, now);
  if (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE) now->tv_sec += kSkew;
  return result;
}

extern "C" [[gnu::visibility("default")]] time_t time(time_t* seconds) noexcept {
  timespec now{};
  clock_gettime(CLOCK_REALTIME, &now);
  if (seconds != nullptr) *seconds = now.tv_sec;
  return now.tv_sec;
}

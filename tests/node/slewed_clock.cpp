// Preloaded, it slews the clocks of clusapi's programs as chrony would: CLOCK_MONOTONIC and CLOCK_BOOTTIME run at a rate,
// and CLOCK_MONOTONIC_RAW stays true. /etc/clock-slew has the rate in twelfths, and the uptime in seconds at which it began.
#include <dlfcn.h>
#include <linux/futex.h>
#include <pthread.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdarg>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>

namespace {

constexpr std::int64_t kTrueRate = 12, kSecond_ns = 1'000'000'000;

struct Slew {
  std::int64_t rate = kTrueRate, since_s = 0;
};

// Other programs wait for the clock in more ways than are replaced here.
Slew read_slew() {
  Slew slew;
  if (std::strncmp(program_invocation_short_name, "clus", 4) != 0) return slew;
  std::FILE* const file = std::fopen("/etc/clock-slew", "re");
  if (file == nullptr) return slew;
  std::array<char, 64> text{};
  if (char* rest = std::fgets(text.data(), text.size(), file)) {
    slew.rate = std::strtol(rest, &rest, 10);
    slew.since_s = std::strtol(rest, nullptr, 10);
  }
  std::fclose(file);
  return slew;
}

const Slew& slew() {
  static const Slew kSlew = read_slew();
  return kSlew;
}

// Times that mean "at once" or "never" stay.
timespec scaled(timespec time, std::int64_t by, std::int64_t over) {
  const std::int64_t seconds = time.tv_sec - slew().since_s;
  if (by == over || seconds < 0 || seconds > 1'000'000) return time;
  const std::int64_t nanoseconds = (seconds * kSecond_ns + time.tv_nsec) * by / over;
  return {slew().since_s + nanoseconds / kSecond_ns, nanoseconds % kSecond_ns};
}

timespec true_time(timespec shown) { return scaled(shown, kTrueRate, slew().rate); }
bool is_slewed(clockid_t clock) {
  return clock == CLOCK_MONOTONIC || clock == CLOCK_BOOTTIME || clock == CLOCK_MONOTONIC_COARSE;
}

itimerspec true_alarm(itimerspec alarm, bool is_absolute) {
  if (is_absolute) alarm.it_value = true_time(alarm.it_value);
  return alarm;
}

template <class Function>
Function* original(const char* name) {
  return reinterpret_cast<Function*>(::dlsym(RTLD_NEXT, name));
}

}  // namespace

#pragma GCC visibility push(default)
extern "C" {

int clock_gettime(clockid_t clock, timespec* now) noexcept {
  static auto* const kOriginal = original<int(clockid_t, timespec*)>("clock_gettime");
  const int result = kOriginal(clock, now);
  if (result == 0 && is_slewed(clock)) *now = scaled(*now, slew().rate, kTrueRate);
  return result;
}

int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock, const timespec* until) {
  static auto* const kOriginal =
      original<int(pthread_cond_t*, pthread_mutex_t*, clockid_t, const timespec*)>("pthread_cond_clockwait");
  const timespec time = is_slewed(clock) ? true_time(*until) : *until;
  return kOriginal(condition, mutex, clock, &time);
}

int timer_settime(timer_t timer, int flags, const itimerspec* alarm, itimerspec* before) noexcept {
  static auto* const kOriginal = original<int(timer_t, int, const itimerspec*, itimerspec*)>("timer_settime");
  const itimerspec time = true_alarm(*alarm, (flags & TIMER_ABSTIME) != 0);
  return kOriginal(timer, flags, &time, before);
}

int timerfd_settime(int timer, int flags, const itimerspec* alarm, itimerspec* before) noexcept {
  static auto* const kOriginal = original<int(int, int, const itimerspec*, itimerspec*)>("timerfd_settime");
  const itimerspec time = true_alarm(*alarm, (flags & TFD_TIMER_ABSTIME) != 0);
  return kOriginal(timer, flags, &time, before);
}

// std::future waits so.
long syscall(long number, ...) noexcept {
  static auto* const kOriginal = original<long(long, ...)>("syscall");
  std::array<long, 6> words{};
  va_list arguments;
  va_start(arguments, number);
  for (long& word : words) word = va_arg(arguments, long);
  va_end(arguments);
  timespec time{};
  if (number == SYS_futex && (words[1] & ~FUTEX_PRIVATE_FLAG) == FUTEX_WAIT_BITSET && words[3] != 0) {
    time = true_time(*reinterpret_cast<const timespec*>(words[3]));  // NOLINT(performance-no-int-to-ptr)
    words[3] = reinterpret_cast<long>(&time);
  }
  return kOriginal(number, words[0], words[1], words[2], words[3], words[4], words[5]);
}

}  // extern "C"
#pragma GCC visibility pop

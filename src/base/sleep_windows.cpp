#include <windows.h>

#include <algorithm>

#include "base/sleep.hpp"

namespace clus {

// Sleeps on a high-resolution timer. timeBeginPeriod() would make Sleep() precise, too, but it speeds up the timer of
// the whole system, which costs power.
void sleep_us(std::int64_t us) noexcept {
  constexpr DWORD kHighResolution = 2;  // CREATE_WAITABLE_TIMER_HIGH_RESOLUTION, since Windows 10 1803
  const HANDLE timer = CreateWaitableTimerExW(nullptr, nullptr, kHighResolution, TIMER_MODIFY_STATE | SYNCHRONIZE);
  LARGE_INTEGER due;
  due.QuadPart = -10 * us;
  if (timer != nullptr && SetWaitableTimer(timer, &due, 0, nullptr, nullptr, FALSE))
    WaitForSingleObject(timer, INFINITE);
  else
    Sleep(static_cast<DWORD>(std::max<std::int64_t>(us / 1'000, 1)));
  if (timer != nullptr) CloseHandle(timer);
}

}  // namespace clus

#include <windows.h>

#include "base/cause.hpp"
#include "notify/waitable.hpp"

namespace clus::notify {

Status Waitable::open() {
  const HANDLE event = CreateEventW(nullptr, TRUE, FALSE, nullptr);
  if (event == nullptr) return cause::keep(Error::NotEnoughMemory, "Cannot create another handle. Close some.");
  system_ = reinterpret_cast<std::intptr_t>(event);
  is_open_ = true;
  return {};
}

// Each time, also when it is so already: a program may have set or reset it by itself.
void Waitable::set(bool signalled) {
  if (!is_open_) return;
  if (signalled) SetEvent(handle());
  else ResetEvent(handle());
}

void Waitable::close() {
  if (is_open_) CloseHandle(handle());
  is_open_ = false;
}

void* Waitable::handle() const { return reinterpret_cast<void*>(system_); }

}  // namespace clus::notify

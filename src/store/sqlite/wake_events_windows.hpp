#pragma once
// Wakes the watchers of a state folder in all processes on a Windows machine. Each ticket, a value of
// SharedPage::wakes, has its own named event, which exists while a thread waits on it. The name consists of the
// revision file's ID and the ticket.
#include <windows.h>

#include <cstdint>
#include <string>

#include "store/sqlite/file.hpp"

namespace clus::store {

class WakeEvents {
 public:
  explicit WakeEvents(const File& page);
  WakeEvents(const WakeEvents&) = delete;
  WakeEvents& operator=(const WakeEvents&) = delete;
  ~WakeEvents() { LocalFree(descriptor_); }

  // Waits on the named event for one value of the wake counter, the ticket. Construct the Waiter before checking that
  // the counter still has that value, so that no wake is lost.
  class Waiter {
   public:
    Waiter(const WakeEvents& events, std::uint32_t ticket) noexcept;
    Waiter(const Waiter&) = delete;
    Waiter& operator=(const Waiter&) = delete;
    ~Waiter() {
      if (event_ != nullptr) CloseHandle(event_);
    }
    bool wait(DWORD limit_ms) const noexcept;  // returns false on timeout

   private:
    HANDLE event_;  // null if the event could not be created; wait() then only sleeps
  };

  void wake(std::uint32_t ticket) const noexcept;

 private:
  std::wstring name_of(std::uint32_t ticket) const { return prefix_ + std::to_wstring(ticket); }

  std::wstring prefix_;
  PSECURITY_DESCRIPTOR descriptor_ = nullptr;
};

}  // namespace clus::store

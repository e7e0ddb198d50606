#include "store/sqlite/wake_events_windows.hpp"

#include <aclapi.h>

#include <new>

#include "base/process_identity.hpp"
#include "store/sqlite/windows_path.hpp"

namespace clus::store {

// Who may use the file may use the events, too: both kinds of object take the same list.
WakeEvents::WakeEvents(const File& page) {
  BY_HANDLE_FILE_INFORMATION file{};
  if (!GetFileInformationByHandle(page.handle(), &file))
    fail_windows(Error::ReadFault, "cannot examine the revision file");
  prefix_ = L"Global\\clusapi-";  // a service and a user's program may share a state
  for (const DWORD part : {file.dwVolumeSerialNumber, file.nFileIndexHigh, file.nFileIndexLow})
    prefix_ += std::to_wstring(part) + L"-";
  if (GetSecurityInfo(page.handle(), SE_FILE_OBJECT, DACL_SECURITY_INFORMATION, nullptr, nullptr, nullptr, nullptr,
                      &descriptor_) != ERROR_SUCCESS)
    descriptor_ = nullptr;
  // The file has inherited its entries. They must not be replaced by those of the event's own parent.
  if (descriptor_ != nullptr) SetSecurityDescriptorControl(descriptor_, SE_DACL_PROTECTED, SE_DACL_PROTECTED);
}

WakeEvents::Waiter::Waiter(const WakeEvents& events, std::uint32_t ticket) noexcept : event_(nullptr) {
  const ProcessIdentity identity;
  SECURITY_ATTRIBUTES attributes = {sizeof attributes, events.descriptor_, FALSE};
  try {
    // CreateEventW asks for full access, which an account with Modify permission lacks if the event exists.
    event_ = CreateEventExW(&attributes, events.name_of(ticket).c_str(), CREATE_EVENT_MANUAL_RESET, SYNCHRONIZE);
  } catch (const std::bad_alloc&) {
  }
}

bool WakeEvents::Waiter::wait(DWORD limit_ms) const noexcept {
  if (event_ != nullptr) return WaitForSingleObject(event_, limit_ms) == WAIT_OBJECT_0;
  Sleep(limit_ms);
  return false;
}

void WakeEvents::wake(std::uint32_t ticket) const noexcept {
  const ProcessIdentity identity;
  try {
    const HANDLE event = OpenEventW(EVENT_MODIFY_STATE, FALSE, name_of(ticket).c_str());
    if (event == nullptr) return;  // nobody waits
    SetEvent(event);
    CloseHandle(event);
  } catch (const std::bad_alloc&) {  // they look now and then by themselves
  }
}

}  // namespace clus::store

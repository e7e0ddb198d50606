#include "store/sqlite/wake_events_windows.hpp"

#include <aclapi.h>

#include <new>

#include "base/process_identity.hpp"
#include "store/sqlite/windows_path.hpp"

namespace clus::store {

// Derives the events' name prefix from the revision file, and copies that file's DACL, so that every user of the file
// can use the events.
WakeEvents::WakeEvents(const File& page) {
  BY_HANDLE_FILE_INFORMATION file{};
  if (!GetFileInformationByHandle(page.handle(), &file))
    fail_windows(Error::ReadFault, "cannot examine the revision file");
  prefix_ = L"Global\\clusapi-";  // global, because services and user sessions may share a state folder
  for (const DWORD part : {file.dwVolumeSerialNumber, file.nFileIndexHigh, file.nFileIndexLow})
    prefix_ += std::to_wstring(part) + L"-";
  if (GetSecurityInfo(page.handle(), SE_FILE_OBJECT, DACL_SECURITY_INFORMATION, nullptr, nullptr, nullptr, nullptr,
                      &descriptor_) != ERROR_SUCCESS)
    descriptor_ = nullptr;
  // Protect the DACL. Otherwise the entries that the file inherited would be replaced by those of the event's parent.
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
    if (event == nullptr) return;  // the event exists only while a thread waits on it
    SetEvent(event);
    CloseHandle(event);
  } catch (const std::bad_alloc&) {  // waiters also poll, so a missed wake only delays them
  }
}

}  // namespace clus::store

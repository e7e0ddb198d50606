#include "preload/host_access.hpp"

#include "preload/files.hpp"
#include "preload/handle.hpp"

namespace clus::preload {

bool is_in_session() { return !environment_variable(L"CLUSAPI_REMOTE_SESSION").empty(); }

bool is_allowed(std::wstring_view subject) {
  const std::wstring allowed = environment_variable(kAllowVariable);
  if (allowed.empty()) return false;
  const std::wstring file(file_name(program_of(GetCurrentProcess())));
  const auto lists = [&](std::wstring_view name) { return matches_any(allowed, name, L", "); };
  const std::wstring of_this_process = std::wstring(subject) + L'@' + std::to_wstring(GetCurrentProcessId());
  return lists(subject) || lists(file) || lists(without_extension(file)) || lists(of_this_process);
}

bool protects_host(std::wstring_view subject, Addressed addressed) {
  return (addressed == Addressed::ByName || is_in_session()) && !is_allowed(subject);
}

std::wstring note_gap(const wchar_t* kind, const std::wstring& name) {
  std::wstring path = environment_variable(L"CLUSAPI_STATE_DIR");
  if (path.empty()) return {};
  for (const wchar_t* folder : {L"gaps", kind}) CreateDirectoryW(path.append(L"\\").append(folder).c_str(), nullptr);
  path += L'\\' + name;
  return file_handle(CreateFileW(path.c_str(), 0, 0, nullptr, OPEN_ALWAYS, 0, nullptr)) ? path : std::wstring();
}

void note_change_of_host(std::wstring_view subject) noexcept {
  const DWORD error = GetLastError();
  try {
    if (!environment_variable(L"CLUSAPI_COMPUTER_NAME").empty() && !is_in_session() && !is_allowed(subject))
      note_gap(L"changed",
               std::wstring(file_name(program_of(GetCurrentProcess()))).append(L" (").append(subject) + L')');
  } catch (const std::bad_alloc&) {  // a lost warning must not fail the hooked call
  }
  SetLastError(error);
}

}  // namespace clus::preload

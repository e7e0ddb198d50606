#include <windows.h>

#include <cstdio>
#include <cstdlib>

#include "base/cause.hpp"
#include "base/text.hpp"
#include "base/windows_path.hpp"
#include "host/program/system.hpp"

namespace clus::host::system {
namespace {

// The parent tells of the crash. No dialog and no debugger may keep the process.
LONG WINAPI end_by_exception(EXCEPTION_POINTERS* exception) {
  TerminateProcess(GetCurrentProcess(), exception->ExceptionRecord->ExceptionCode);
  return EXCEPTION_EXECUTE_HANDLER;
}

std::wstring full_path(const std::string& file) {
  std::wstring path(32'768, 0);
  path.resize(GetFullPathNameW(to_wide(file).c_str(), static_cast<DWORD>(path.size()), path.data(), nullptr));
  if (path.find(L'.', path.find_last_of(L'\\')) == path.npos) path += L'.';  // or the loader appends .dll
  return path;
}

}  // namespace

std::intptr_t prepare(std::intptr_t channel) {
  SetHandleInformation(reinterpret_cast<HANDLE>(channel), HANDLE_FLAG_INHERIT, 0);
  SetErrorMode(SEM_FAILCRITICALERRORS | SEM_NOGPFAULTERRORBOX | SEM_NOOPENFILEERRORBOX);
  SetUnhandledExceptionFilter(end_by_exception);
  const HANDLE job = CreateJobObjectW(nullptr, nullptr);  // stays open as long as the process
  JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
  limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE | JOB_OBJECT_LIMIT_BREAKAWAY_OK;
  SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits);
  AssignProcessToJobObject(job, GetCurrentProcess());
  std::setvbuf(stdout, nullptr, _IONBF, 0);
  return channel;
}

void set_variable(const std::string& name, const std::string& value) { _wputenv(to_wide(name + "=" + value).c_str()); }

bool is_orphan() { return false; }  // nobody inherits the parent's end of the channel

Result<void*> load(const std::string& file) {
  // The one beside this program. The search for the DLL's imports would find that of the system first.
  const HMODULE utilities = LoadLibraryW(L"resutils.dll");
  if (utilities && !GetProcAddress(utilities, "ClusterIsPathOnSharedVolume"))
    std::fputs(
        "clushost: this is the resutils.dll of Wine, whose functions end the process. "
        "Set WINEDLLOVERRIDES=clusapi,resutils=n,b.\n",
        stderr);
  if (const HMODULE library = LoadLibraryExW(full_path(file).c_str(), nullptr, LOAD_WITH_ALTERED_SEARCH_PATH))
    return static_cast<void*>(library);
  const DWORD error = GetLastError();
  const char* const remedy = error == ERROR_MOD_NOT_FOUND
                                 ? " It or a DLL that it imports is missing; put those beside it."
                             : error == ERROR_PROC_NOT_FOUND  ? " It imports a function that its DLL does not have."
                             : error == ERROR_BAD_EXE_FORMAT  ? " It or a DLL that it imports is for another processor."
                             : error == ERROR_NOACCESS        ? " Its DllMain has crashed."
                             : error == ERROR_DLL_INIT_FAILED ? " Its DllMain has failed."
                                                              : "";
  return cause::keep(from_win32(error), "The resource DLL " + printable(file) + " cannot be loaded: error " +
                                            std::to_string(error) + "." + remedy);
}

Function find(void* library, const std::string& name, int stack_bytes) {
  const std::string decorated = name + "@" + std::to_string(stack_bytes);
  for (const std::string& each : {name, decorated, "_" + decorated}) {
    if (const FARPROC found = GetProcAddress(static_cast<HMODULE>(library), each.c_str()))
      return reinterpret_cast<Function>(found);
  }
  return nullptr;
}

Function find_in_clusapi(const char* name) { return find(GetModuleHandleW(L"clusapi.dll"), name, 0); }

bool is_signalled(Event event) { return WaitForSingleObject(reinterpret_cast<HANDLE>(event), 0) != WAIT_TIMEOUT; }

void end() {
  TerminateProcess(GetCurrentProcess(), 0);
  std::abort();
}

}  // namespace clus::host::system

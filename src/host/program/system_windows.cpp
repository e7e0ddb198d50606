#include <windows.h>

#include <cstdio>
#include <cstdlib>

#include "base/cause.hpp"
#include "base/error_names.hpp"
#include "base/text.hpp"
#include "base/windows_path.hpp"
#include "host/program/crash_report_windows.hpp"
#include "host/program/system.hpp"

namespace clus::host::system {
namespace {

// Turns off buffering of stdout and stderr in one C runtime DLL. Each runtime has its own streams and buffers output to
// a pipe, and this process exits without flushing.
void unbuffer_streams_of(HMODULE ucrt) {
  if (!ucrt) return;
  const auto stream = reinterpret_cast<void* (*)(unsigned)>(find(ucrt, "__acrt_iob_func", 0));
  const auto set_buffer = reinterpret_cast<int (*)(void*, char*, int, std::size_t)>(find(ucrt, "setvbuf", 0));
  if (!stream || !set_buffer) return;
  for (const unsigned number : {1U, 2U}) set_buffer(stream(number), nullptr, _IONBF, 0);
}

std::wstring full_path(const std::string& file) {
  std::wstring path(32'768, 0);
  path.resize(GetFullPathNameW(to_wide(file).c_str(), static_cast<DWORD>(path.size()), path.data(), nullptr));
  if (path.find(L'.', path.find_last_of(L'\\')) == path.npos) path += L'.';  // stops the loader appending .dll
  return path;
}

}  // namespace

std::intptr_t prepare(std::intptr_t channel) {
  SetHandleInformation(reinterpret_cast<HANDLE>(channel), HANDLE_FLAG_INHERIT, 0);
  install_crash_handler();
  const HANDLE job = CreateJobObjectW(nullptr, nullptr);  // never closed: closing the job kills the children
  JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
  limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE | JOB_OBJECT_LIMIT_BREAKAWAY_OK;
  SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits);
  AssignProcessToJobObject(job, GetCurrentProcess());
  std::setvbuf(stdout, nullptr, _IONBF, 0);
  std::setvbuf(stderr, nullptr, _IONBF, 0);
  return channel;
}

void set_variable(const std::string& name, const std::string& value) { _wputenv(to_wide(name + "=" + value).c_str()); }

bool is_orphan() { return false; }  // on Windows, the closed pipe already reveals the parent's exit

Result<void*> load(const std::string& file) {
  // Load the resutils.dll beside this program first. Otherwise the resource DLL's imports would resolve to the system's
  // copy.
  const HMODULE utilities = LoadLibraryW(L"resutils.dll");
  if (utilities && !GetProcAddress(utilities, "ClusterIsPathOnSharedVolume"))
    std::fputs(
        "clushost: this is the resutils.dll of Wine, whose functions end the process. "
        "Set WINEDLLOVERRIDES=clusapi,resutils=n,b.\n",
        stderr);
  // Load the C runtime only now, after the environment variables are set, because it copies the environment on load.
  unbuffer_streams_of(LoadLibraryExW(L"ucrtbase.dll", nullptr, LOAD_LIBRARY_SEARCH_SYSTEM32));
  if (const HMODULE library = LoadLibraryExW(full_path(file).c_str(), nullptr, LOAD_WITH_ALTERED_SEARCH_PATH)) {
    unbuffer_streams_of(GetModuleHandleW(L"ucrtbased.dll"));  // the C runtime of a Debug build
    return static_cast<void*>(library);
  }
  const DWORD error = GetLastError();
  const char* const remedy = error == ERROR_MOD_NOT_FOUND
                                 ? " It or a DLL that it imports is missing; copy the missing DLLs to its folder."
                             : error == ERROR_PROC_NOT_FOUND  ? " It imports a function that its DLL does not have."
                             : error == ERROR_BAD_EXE_FORMAT  ? " It or a DLL that it imports is for another processor."
                             : error == ERROR_NOACCESS        ? " Its DllMain crashed."
                             : error == ERROR_DLL_INIT_FAILED ? " Its DllMain failed."
                                                              : "";
  return cause::keep(from_win32(error), "The resource DLL " + printable(file) +
                                            " cannot be loaded: " + error_in_words(from_win32(error)) + "." + remedy);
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

#include <windows.h>

#include <new>
#include <utility>
#include <vector>

#include "base/cause.hpp"
#include "base/error_names.hpp"
#include "base/format.hpp"
#include "base/text.hpp"
#include "base/windows_path.hpp"
#include "host/process.hpp"

namespace clus::host {
namespace {

const char* exception_name(DWORD code) {
  switch (code) {
    case EXCEPTION_ACCESS_VIOLATION:
      return " (access violation)";
    case EXCEPTION_STACK_OVERFLOW:
      return " (stack overflow)";
    case 0xE06D7363:
      return " (C++ exception)";
    case 0xE0434352:
      return " (.NET exception)";
    default:
      return "";
  }
}

// A resource host process. The host puts itself in a job object, so its descendants end with it unless they break away.
class ChildProcess final : public Process {
 public:
  explicit ChildProcess(const PROCESS_INFORMATION& started) : process_(started.hProcess), id_(started.dwProcessId) {}
  ~ChildProcess() override { CloseHandle(process_); }
  std::int64_t id() const override { return id_; }

  std::optional<std::string> ending() override {
    if (WaitForSingleObject(process_, 0) == WAIT_TIMEOUT) return std::nullopt;
    DWORD status = 0;
    GetExitCodeProcess(process_, &status);
    if (status < 0x80000000) return "with status " + std::to_string(status);
    return "by the exception " + code_in_hex(status) + exception_name(status);
  }

  void kill() override {
    TerminateProcess(process_, 1);
    WaitForSingleObject(process_, INFINITE);
  }

 private:
  const HANDLE process_;
  const DWORD id_;
};

// An inheritable duplicate of a handle. `handle` is null if the original is invalid.
struct InheritedHandle {
  explicit InheritedHandle(HANDLE original) {
    if (original != INVALID_HANDLE_VALUE)
      DuplicateHandle(GetCurrentProcess(), original, GetCurrentProcess(), &handle, 0, TRUE, DUPLICATE_SAME_ACCESS);
  }
  ~InheritedHandle() {
    if (handle) CloseHandle(handle);
  }
  HANDLE handle = nullptr;
};

// The attribute list that restricts which handles a child process inherits. Without the list, the child would inherit
// all inheritable handles of the application, and keep the application's pipes open.
class HandleList {
 public:
  explicit HandleList(std::vector<HANDLE> handles) : handles_(std::move(handles)) {
    std::erase(handles_, nullptr);
    SIZE_T size = 0;
    InitializeProcThreadAttributeList(nullptr, 1, 0, &size);
    bytes_.resize(size);
    if (!InitializeProcThreadAttributeList(get(), 1, 0, &size)) throw std::bad_alloc();
    UpdateProcThreadAttribute(get(), 0, PROC_THREAD_ATTRIBUTE_HANDLE_LIST, handles_.data(),
                              handles_.size() * sizeof(HANDLE), nullptr, nullptr);
  }
  HandleList(const HandleList&) = delete;
  HandleList& operator=(const HandleList&) = delete;
  ~HandleList() { DeleteProcThreadAttributeList(get()); }

  LPPROC_THREAD_ATTRIBUTE_LIST get() { return reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(bytes_.data()); }

 private:
  std::vector<HANDLE> handles_;
  std::vector<char> bytes_;
};

}  // namespace

Result<std::unique_ptr<Process>> start_process(const std::string& program, std::intptr_t channel) {
  const InheritedHandle pipe(reinterpret_cast<HANDLE>(channel)), output(GetStdHandle(STD_ERROR_HANDLE));
  const std::wstring path = to_wide(program);
  std::wstring line = L"\"" + path + L"\" --channel " + std::to_wstring(reinterpret_cast<std::intptr_t>(pipe.handle));
  HandleList inherited({pipe.handle, output.handle});
  STARTUPINFOEXW how{};
  how.StartupInfo.cb = sizeof how;
  how.StartupInfo.dwFlags = STARTF_USESTDHANDLES;
  how.StartupInfo.hStdOutput = how.StartupInfo.hStdError = output.handle;
  how.lpAttributeList = inherited.get();
  PROCESS_INFORMATION started{};
  if (!CreateProcessW(path.c_str(), line.data(), nullptr, nullptr, TRUE,
                      CREATE_NEW_PROCESS_GROUP | EXTENDED_STARTUPINFO_PRESENT, nullptr, nullptr, &how.StartupInfo,
                      &started)) {
    const DWORD error = GetLastError();
    return cause::keep(from_win32(error), "The resource host " + printable(program) +
                                              " cannot be started: " + error_in_words(from_win32(error)) + ".");
  }
  CloseHandle(started.hThread);
  return std::unique_ptr<Process>(std::make_unique<ChildProcess>(started));
}

}  // namespace clus::host

#include <windows.h>

#include "base/windows_path.hpp"
#include "launch/agent.hpp"
#include "launch/background_process.hpp"
#include "launch/quoting_windows.hpp"

namespace clus::launch {
namespace {

using OwnedHandle = std::unique_ptr<void, decltype(&CloseHandle)>;

OwnedHandle owned(HANDLE handle) { return {handle == INVALID_HANDLE_VALUE ? nullptr : handle, CloseHandle}; }

// A child process in a job object, which kills the child and its descendants when this process exits.
class WindowsProcess final : public BackgroundProcess {
 public:
  explicit WindowsProcess(const PROCESS_INFORMATION& suspended) : process_(owned(suspended.hProcess)) {
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
    limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE;
    SetInformationJobObject(job_.get(), JobObjectExtendedLimitInformation, &limits, sizeof limits);
    AssignProcessToJobObject(job_.get(), process_.get());
    ResumeThread(owned(suspended.hThread).get());
  }

  std::optional<std::uint32_t> poll() override {
    if (WaitForSingleObject(process_.get(), 0) == WAIT_TIMEOUT) return std::nullopt;
    TerminateJobObject(job_.get(), kKilledStatus);
    JOBOBJECT_BASIC_ACCOUNTING_INFORMATION counts{};
    QueryInformationJobObject(job_.get(), JobObjectBasicAccountingInformation, &counts, sizeof counts, nullptr);
    if (counts.ActiveProcesses != 0 && !is_killed_) return std::nullopt;
    DWORD status = 0;
    GetExitCodeProcess(process_.get(), &status);
    return status;
  }

  void kill() override {
    TerminateProcess(process_.get(), kKilledStatus);
    is_killed_ = true;
  }

 private:
  const OwnedHandle job_ = owned(CreateJobObjectW(nullptr, nullptr)), process_;
  bool is_killed_ = false;
};

OwnedHandle open_inheritable(const wchar_t* path, DWORD access, DWORD disposition) {
  SECURITY_ATTRIBUTES inherited{sizeof inherited, nullptr, TRUE};
  return owned(CreateFileW(path, access, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, &inherited,
                           disposition, 0, nullptr));
}

}  // namespace

// Starts the program so that it inherits only its standard streams. Other inherited handles would keep the test's pipes
// open.
std::unique_ptr<BackgroundProcess> start_in_background(const std::vector<std::string>& words,
                                                       const std::filesystem::path& output, std::error_code& error) {
  std::wstring line;
  for (const std::string& word : words) line += (line.empty() ? L"" : L" ") + for_program(to_wide(word));
  const std::wstring program = to_wide(words.front());
  SIZE_T cb = 0;
  InitializeProcThreadAttributeList(nullptr, 1, 0, &cb);
  std::vector<char> attributes(cb);
  STARTUPINFOEXW how{{}, reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(attributes.data())};
  InitializeProcThreadAttributeList(how.lpAttributeList, 1, 0, &cb);
  const OwnedHandle input = open_inheritable(L"NUL", GENERIC_READ, OPEN_EXISTING);
  const OwnedHandle file = open_inheritable(output.c_str(), GENERIC_WRITE, CREATE_ALWAYS);
  HANDLE streams[] = {input.get(), file.get()};
  how.StartupInfo.cb = sizeof how;
  how.StartupInfo.dwFlags = STARTF_USESTDHANDLES;
  how.StartupInfo.hStdInput = input.get();
  how.StartupInfo.hStdOutput = how.StartupInfo.hStdError = file.get();
  PROCESS_INFORMATION started{};
  const bool has_started = file &&
                           UpdateProcThreadAttribute(how.lpAttributeList, 0, PROC_THREAD_ATTRIBUTE_HANDLE_LIST,
                                                     static_cast<void*>(streams), sizeof streams, nullptr, nullptr) &&
                           CreateProcessW(program.c_str(), line.data(), nullptr, nullptr, TRUE,
                                          CREATE_SUSPENDED | CREATE_NO_WINDOW | EXTENDED_STARTUPINFO_PRESENT, nullptr,
                                          nullptr, &how.StartupInfo, &started);
  error.assign(has_started ? 0 : static_cast<int>(GetLastError()), std::system_category());
  DeleteProcThreadAttributeList(how.lpAttributeList);
  return has_started ? std::make_unique<WindowsProcess>(started) : nullptr;
}

}  // namespace clus::launch

#include "api/trace/crash_watch.hpp"

#if defined(_WIN32)
#include <windows.h>
#else
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#endif

#include <algorithm>
#include <charconv>
#include <cstdint>

#include "api/trace/call_log.hpp"
#include "base/log_system.hpp"

namespace clus::api::trace {
namespace {

// Path of the file that records a crash. A static buffer, because a crashing process can neither allocate nor lock.
constinit std::filesystem::path::value_type crash_journal[4'096]{};
constinit unsigned long watched_process = 0;

void append_to_crash_journal(std::string_view line);

void note_fatal(std::uint32_t code) {
  constexpr int kMostDigits = 20;
  if (log::system::process_id() != watched_process) return;
  char line[96];
  char* end = line;
  const auto add = [&](std::string_view text) { end = std::copy(text.begin(), text.end(), end); };
  add(R"({"fatal":)");
  end = std::to_chars(end, end + kMostDigits, code).ptr;
  add(R"(,"process":)");
  end = std::to_chars(end, end + kMostDigits, watched_process).ptr;
  add("}\n");
  append_to_crash_journal({line, end});
}

#if defined(_WIN32)

constinit LPTOP_LEVEL_EXCEPTION_FILTER filter_of_program = nullptr;

void append_to_crash_journal(std::string_view line) {
  const HANDLE file =
      CreateFileW(crash_journal, FILE_APPEND_DATA, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr,
                  OPEN_EXISTING, 0, nullptr);
  if (file == INVALID_HANDLE_VALUE) return;
  DWORD written = 0;
  WriteFile(file, line.data(), static_cast<DWORD>(line.size()), &written, nullptr);
  CloseHandle(file);
}

LONG WINAPI on_unhandled_exception(EXCEPTION_POINTERS* exception) {
  note_fatal(exception->ExceptionRecord->ExceptionCode);
  const LONG action = filter_of_program ? filter_of_program(exception) : EXCEPTION_CONTINUE_SEARCH;
  if (action == EXCEPTION_CONTINUE_EXECUTION) note_fatal(0);
  return action;
}

void install_crash_handlers() { filter_of_program = SetUnhandledExceptionFilter(on_unhandled_exception); }

void remove_crash_handlers() {
  const auto current = SetUnhandledExceptionFilter(filter_of_program);
  if (current != on_unhandled_exception) SetUnhandledExceptionFilter(current);
}

#else

using SignalAction = struct sigaction;

constexpr int kFatalSignals[] = {SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE, SIGSEGV};
constinit SignalAction actions_of_program[NSIG]{};

void append_to_crash_journal(std::string_view line) {
  const int before = errno;
  if (const int file = open(crash_journal, O_WRONLY | O_APPEND | O_CLOEXEC | O_NOFOLLOW); file >= 0) {
    [[maybe_unused]] const auto written = ::write(file, line.data(), line.size());
    close(file);
  }
  errno = before;
}

void on_fatal_signal(int signal, siginfo_t* info, void* context);

bool is_signal_watched(int signal) {
  SignalAction current{};
  return sigaction(signal, nullptr, &current) == 0 && current.sa_sigaction == on_fatal_signal;
}

void on_fatal_signal(int signal, siginfo_t* info, void* context) {
  note_fatal(static_cast<std::uint32_t>(signal));
  const SignalAction& action = actions_of_program[signal];
  if (action.sa_handler == SIG_DFL) {
    sigaction(signal, &action, nullptr);
    raise(signal);
    return;
  }
  if ((action.sa_flags & SA_SIGINFO) != 0)
    action.sa_sigaction(signal, info, context);
  else
    action.sa_handler(signal);
  // Withdraw the crash record if the program's handler has recovered. abort() kills the process regardless.
  if (signal != SIGABRT && is_signal_watched(signal)) note_fatal(0);
}

// Gives the thread an alternate signal stack, so that handlers can run after a stack overflow. The stack is never
// freed, because the thread may outlive the library.
void give_thread_a_signal_stack() {
  constexpr std::size_t kBytes = 256 << 10;
  stack_t stack{};
  if (sigaltstack(nullptr, &stack) != 0 || (stack.ss_flags & SS_DISABLE) == 0) return;
  stack.ss_sp = mmap(nullptr, kBytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  stack.ss_size = kBytes;
  stack.ss_flags = 0;
  if (stack.ss_sp != MAP_FAILED) sigaltstack(&stack, nullptr);
}

void install_crash_handlers() {
  for (const int signal : kFatalSignals) {
    SignalAction action{};
    if (sigaction(signal, nullptr, &action) != 0 || action.sa_handler == SIG_IGN) continue;
    actions_of_program[signal] = action;
    if (action.sa_handler == SIG_DFL) action.sa_flags = SA_ONSTACK;
    if (action.sa_handler == SIG_DFL && signal == SIGSEGV) give_thread_a_signal_stack();
    action.sa_flags |= SA_SIGINFO;
    action.sa_sigaction = on_fatal_signal;
    sigaction(signal, &action, nullptr);
  }
}

void remove_crash_handlers() {
  for (const int signal : kFatalSignals)
    if (is_signal_watched(signal)) sigaction(signal, &actions_of_program[signal], nullptr);
}

#endif

}  // namespace

void watch_for_crash(const std::string& journal) {
  const std::filesystem::path path = native_path(journal);
  if (path.native().size() >= std::size(crash_journal)) return;
  std::copy_n(path.c_str(), path.native().size() + 1, crash_journal);
  if (std::exchange(watched_process, log::system::process_id()) == 0) install_crash_handlers();
}

void end_crash_watch() {
  if (std::exchange(watched_process, 0) != 0) remove_crash_handlers();
}

}  // namespace clus::api::trace

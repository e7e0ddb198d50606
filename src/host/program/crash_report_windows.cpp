// A separate thread writes the crash report, because the crashed thread may have almost no stack left. The crashed
// thread may also hold any lock, so the report uses neither stdio nor the loader's module list.
#include "host/program/crash_report_windows.hpp"

#include <windows.h>
// must be included after windows.h
#include <psapi.h>

#include <atomic>
#include <cstdint>
#include <string_view>

namespace clus::host {
namespace {

constexpr int kMaxFrames = 16;
constexpr DWORD kReportTimeoutMs = 10'000;
// Least free stack for exception dispatch, including a guard page.
constexpr ULONG_PTR kMinHandlerStackBytes = 12 * 1024;

struct Crash {
  HANDLE event = nullptr;  // signalled on a crash, after the other members are filled in
  std::atomic<EXCEPTION_POINTERS*> exception{nullptr};
  ULONG_PTR stack_low = 0, stack_high = 0;
};
constinit Crash crash;

// Buffers one line of the crash report and writes it at once, so that output of other processes cannot split the line.
class CrashLine {
 public:
  CrashLine& text(std::string_view part) {
    size_ += part.copy(bytes_ + size_, sizeof bytes_ - size_);
    return *this;
  }

  CrashLine& hex(std::uint64_t value) {
    text("0x");
    for (int shift = 60; shift >= 0; shift -= 4) {
      if (value >> shift || shift == 0) text({&"0123456789ABCDEF"[(value >> shift) & 15], 1});
    }
    return *this;
  }

  // Appends "name.dll+0x1234 (0x180001234)", or only the address if it is in no module.
  CrashLine& location(std::uintptr_t address) {
    wchar_t path[4096] = {};
    char name[3 * MAX_PATH] = {};
    void* const pointer = reinterpret_cast<void*>(address);
    MEMORY_BASIC_INFORMATION region{};
    if (!VirtualQuery(pointer, &region, sizeof region) || region.Type != MEM_IMAGE ||
        !K32GetMappedFileNameW(GetCurrentProcess(), pointer, path, ARRAYSIZE(path) - 1))
      return hex(address);
    const wchar_t* const file = path + (std::wstring_view(path).rfind(L'\\') + 1);
    WideCharToMultiByte(CP_UTF8, 0, file, -1, name, sizeof name - 1, nullptr, nullptr);
    const auto base = reinterpret_cast<std::uintptr_t>(region.AllocationBase);
    return text(name).text("+").hex(address - base).text(" (").hex(address).text(")");
  }

  void print() {
    text("\r\n");
    DWORD written = 0;
    WriteFile(GetStdHandle(STD_ERROR_HANDLE), bytes_, static_cast<DWORD>(size_), &written, nullptr);
    size_ = 0;
  }

 private:
  char bytes_[1024] = {};
  std::size_t size_ = 0;
};

// Returns a pointer to two words of the crashed thread's stack, or null if `address` is outside that stack.
const std::uintptr_t* stack_words_at(std::uintptr_t address) {
  const bool is_inside = address >= crash.stack_low && address <= crash.stack_high - 2 * sizeof address;
  return is_inside ? reinterpret_cast<const std::uintptr_t*>(address) : nullptr;
}

// Unwinds `context` by one stack frame. Returns the return address, or 0 at the end of the stack.
std::uintptr_t step_to_caller(CONTEXT& context) {
#if defined(_M_X64)
  const std::uintptr_t* const top = stack_words_at(context.Rsp);
  if (!top) return 0;
  DWORD64 base = 0, frame = 0;
  void* data = nullptr;
  if (auto* const function = RtlLookupFunctionEntry(context.Rip, &base, nullptr)) {
    RtlVirtualUnwind(UNW_FLAG_NHANDLER, base, context.Rip, function, &context, &data, &frame, nullptr);
  } else {  // a leaf function has no unwind data
    context.Rip = *top;
    context.Rsp += sizeof *top;
  }
  return context.Rip;
#elif defined(_M_IX86)
  const std::uintptr_t* const frame = stack_words_at(context.Ebp);
  if (!frame) return 0;
  context.Ebp = frame[0];
  return frame[1];
#else
  return 0;
#endif
}

void print_crash(const EXCEPTION_POINTERS& exception) {
  CrashLine line;
  line.text("clushost: unhandled exception ").hex(exception.ExceptionRecord->ExceptionCode).text(" at ");
  line.location(reinterpret_cast<std::uintptr_t>(exception.ExceptionRecord->ExceptionAddress)).print();
  CONTEXT context = *exception.ContextRecord;
  for (int frames = 0; frames < kMaxFrames; ++frames) {
    const std::uintptr_t caller = step_to_caller(context);
    if (!caller) break;
    line.text("  called from ").location(caller).print();
  }
}

DWORD WINAPI report_crash(void*) {
  WaitForSingleObject(crash.event, INFINITE);
  print_crash(*crash.exception);
  return TerminateProcess(GetCurrentProcess(), crash.exception.load()->ExceptionRecord->ExceptionCode);
}

// The unhandled exception filter: wakes the thread that prints the crash report and ends the process. Only the first
// exception is reported; later ones come from other threads, or from walking a corrupt stack.
LONG WINAPI end_by_exception(EXCEPTION_POINTERS* exception) {
  if (EXCEPTION_POINTERS* none = nullptr; crash.exception.compare_exchange_strong(none, exception)) {
    GetCurrentThreadStackLimits(&crash.stack_low, &crash.stack_high);
    SetEvent(crash.event);
  }
  Sleep(kReportTimeoutMs);
  TerminateProcess(GetCurrentProcess(), crash.exception.load()->ExceptionRecord->ExceptionCode);
  return EXCEPTION_EXECUTE_HANDLER;
}

// Reports a stack overflow at once if too little stack is left to search for a handler, as under Wine. Wine would
// otherwise end only the thread, and the DLL call would appear to hang.
LONG WINAPI end_if_stack_is_exhausted(EXCEPTION_POINTERS* exception) {
  if (exception->ExceptionRecord->ExceptionCode != EXCEPTION_STACK_OVERFLOW) return EXCEPTION_CONTINUE_SEARCH;
  ULONG_PTR low = 0, high = 0;
  GetCurrentThreadStackLimits(&low, &high);
  const bool is_exhausted = reinterpret_cast<ULONG_PTR>(&low) - low < kMinHandlerStackBytes;
  return is_exhausted ? end_by_exception(exception) : EXCEPTION_CONTINUE_SEARCH;
}

}  // namespace

void install_crash_handler() {
  crash.event = CreateEventW(nullptr, TRUE, FALSE, nullptr);
  if (crash.event) CloseHandle(CreateThread(nullptr, 0, report_crash, nullptr, 0, nullptr));
  AddVectoredExceptionHandler(TRUE, end_if_stack_is_exhausted);
  SetErrorMode(SEM_FAILCRITICALERRORS | SEM_NOGPFAULTERRORBOX | SEM_NOOPENFILEERRORBOX);
  SetUnhandledExceptionFilter(end_by_exception);
}

}  // namespace clus::host

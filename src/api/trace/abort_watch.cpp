#include "api/trace/abort_watch.hpp"

#if defined(_WIN32)
#include <windows.h>

#include <atomic>
#include <csignal>
#endif

namespace clus::api::trace {

#if defined(_WIN32)
namespace {

constinit std::atomic<void (*)()> abort_note{nullptr};

void __cdecl on_abort_signal(int) {
  if (const auto note = abort_note.load()) note();
}

// Report hook of the debug C runtime (_CrtSetReportHook2): treats a failed _ASSERT or a heap error as an abort.
int __cdecl on_debug_report(int type, char*, int*) {
  if (type != 0) on_abort_signal(SIGABRT);  // ignore mere warnings (_CRT_WARN is 0)
  return FALSE;
}

template <class Returned, class... Arguments>
Returned call_runtime(HMODULE runtime, const char* name, Arguments... arguments) {
  const auto function = reinterpret_cast<void (*)()>(GetProcAddress(runtime, name));
  return function ? reinterpret_cast<Returned(__cdecl*)(Arguments...)>(function)(arguments...) : Returned{};
}

void turn_off_dialogs(HMODULE runtime) {
  constexpr int kToStandardError = 1, kAbortMessage = 1, kToFile = 1, kError = 1, kAssertion = 2;
  constexpr std::intptr_t kStandardErrorFile = -5;
  call_runtime<int>(runtime, "_set_error_mode", kToStandardError);
  call_runtime<unsigned>(runtime, "_set_abort_behavior", 0, kAbortMessage);
  if (runtime != GetModuleHandleW(L"ucrtbased.dll")) return;
  for (const int type : {kError, kAssertion}) {
    call_runtime<int>(runtime, "_CrtSetReportMode", type, kToFile);
    call_runtime<void*>(runtime, "_CrtSetReportFile", type, kStandardErrorFile);
  }
}

}  // namespace

void watch_for_abort(void (*note)()) {
  using Handler = decltype(&on_abort_signal);
  constexpr int kInstall = 0, kRemove = 1;
  abort_note = note;
  for (const wchar_t* name : {L"msvcrt.dll", L"ucrtbase.dll", L"ucrtbased.dll"}) {
    const HMODULE runtime = GetModuleHandleW(name);
    if (runtime == nullptr) continue;
    const auto before = call_runtime<Handler>(runtime, "signal", SIGABRT, note ? &on_abort_signal : Handler{});
    if (before != nullptr && before != &on_abort_signal) call_runtime<Handler>(runtime, "signal", SIGABRT, before);
    if (note) turn_off_dialogs(runtime);
  }
  if (const HMODULE debug = GetModuleHandleW(L"ucrtbased.dll"))
    call_runtime<int>(debug, "_CrtSetReportHook2", note ? kInstall : kRemove, &on_debug_report);
}
#else
void watch_for_abort(void (*)()) {}
#endif

}  // namespace clus::api::trace

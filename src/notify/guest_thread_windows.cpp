#include <windows.h>

#include <memory>
#include <utility>

#include "base/process_identity.hpp"
#include "notify/guest_thread.hpp"

namespace clus::notify {
namespace {

constexpr DWORD kLongestEnd_ms = 1'000;

struct Start {
  std::function<void()> body;
  HMODULE library = nullptr;
};

HMODULE run_body(void* argument) {
  const std::unique_ptr<Start> start(static_cast<Start*>(argument));
  start->body();
  return start->library;
}

DWORD WINAPI run(void* argument) { FreeLibraryAndExitThread(run_body(argument), 0); }

}  // namespace

Status GuestThread::start(std::function<void()> body) {
  auto start = std::make_unique<Start>(Start{std::move(body)});
  static const char here = 0;
  if (!GetModuleHandleExW(GET_MODULE_HANDLE_EX_FLAG_FROM_ADDRESS, reinterpret_cast<LPCWSTR>(&here), &start->library))
    return Error::NotEnoughMemory;
  const ProcessIdentity identity;  // a thread that is created under impersonation may lack access to itself
  const HANDLE thread = CreateThread(nullptr, 0, run, start.get(), 0, nullptr);
  if (thread == nullptr) {
    FreeLibrary(start->library);
    return Error::NotEnoughMemory;
  }
  start.release();
  thread_ = reinterpret_cast<std::uintptr_t>(thread);
  return {};
}

void GuestThread::join() {
  if (thread_ == 0) return;
  WaitForSingleObject(reinterpret_cast<HANDLE>(thread_), kLongestEnd_ms);
  CloseHandle(reinterpret_cast<HANDLE>(thread_));
  thread_ = 0;
}

}  // namespace clus::notify

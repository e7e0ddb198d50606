#include <windows.h>

#include <atomic>
#include <string>

#include "base/cause.hpp"
#include "base/error_names.hpp"
#include "host/channel.hpp"

namespace clus::host {

// The pipe and its I/O state. The I/O is overlapped, because on a synchronous handle a blocked read would block every
// write.
struct Channel::System {
  HANDLE pipe = nullptr;
  HANDLE stop = nullptr;
  OVERLAPPED reading{}, writing{};
  bool is_reading = false;
  char received[1 << 16] = {};

  void cancel(OVERLAPPED& operation) const {
    DWORD ignored = 0;
    CancelIoEx(pipe, &operation);
    GetOverlappedResult(pipe, &operation, &ignored, TRUE);
  }
};

// Creates a named pipe and connects to it, because anonymous pipes do not support overlapped I/O. The pipe has a single
// instance, so this fails if another process creates the name or connects first.
Result<Channel::Pair> Channel::make_pair() {
  static std::atomic<unsigned> made;
  const std::wstring name = L"\\\\.\\pipe\\clushost-" + std::to_wstring(GetCurrentProcessId()) + L"-" +
                            std::to_wstring(GetTickCount64()) + L"-" + std::to_wstring(++made);
  const auto refuse = [] {
    return cause::keep(Error::NoSystemResources, "Cannot create a pipe for the resource host: " +
                                                     error_in_words(from_win32(GetLastError())) + ".");
  };
  const HANDLE ours =
      CreateNamedPipeW(name.c_str(), PIPE_ACCESS_DUPLEX | FILE_FLAG_OVERLAPPED | FILE_FLAG_FIRST_PIPE_INSTANCE,
                       PIPE_TYPE_BYTE | PIPE_REJECT_REMOTE_CLIENTS, 1, 1 << 16, 1 << 16, 0, nullptr);
  if (ours == INVALID_HANDLE_VALUE) return refuse();
  auto first = std::make_unique<Channel>(reinterpret_cast<std::intptr_t>(ours));
  const HANDLE theirs =
      CreateFileW(name.c_str(), GENERIC_READ | GENERIC_WRITE, 0, nullptr, OPEN_EXISTING, FILE_FLAG_OVERLAPPED, nullptr);
  if (theirs == INVALID_HANDLE_VALUE) return refuse();
  return Pair(std::move(first), std::make_unique<Channel>(reinterpret_cast<std::intptr_t>(theirs)));
}

Channel::Channel(std::intptr_t handle) : handle_(handle), system_(std::make_unique<System>()) {
  system_->pipe = reinterpret_cast<HANDLE>(handle);
  for (HANDLE* event : {&system_->stop, &system_->reading.hEvent, &system_->writing.hEvent})
    *event = CreateEventW(nullptr, TRUE, FALSE, nullptr);
}

Channel::~Channel() {
  if (system_->is_reading) system_->cancel(system_->reading);
  for (const HANDLE each : {system_->pipe, system_->stop, system_->reading.hEvent, system_->writing.hEvent})
    CloseHandle(each);
}

bool Channel::send(std::string_view bytes) {
  System& end = *system_;
  while (!bytes.empty()) {
    if (!WriteFile(end.pipe, bytes.data(), static_cast<DWORD>(bytes.size()), nullptr, &end.writing)) {
      if (GetLastError() != ERROR_IO_PENDING) return false;
      const HANDLE events[] = {end.writing.hEvent, end.stop};
      if (WaitForMultipleObjects(2, events, FALSE, INFINITE) != WAIT_OBJECT_0) {
        end.cancel(end.writing);
        return false;
      }
    }
    DWORD sent = 0;
    if (!GetOverlappedResult(end.pipe, &end.writing, &sent, TRUE)) return false;
    bytes.remove_prefix(sent);
  }
  return true;
}

void Channel::stop_sending() { SetEvent(system_->stop); }

std::optional<std::string_view> Channel::receive(int timeout_ms) {
  System& end = *system_;
  if (!end.is_reading && !ReadFile(end.pipe, end.received, sizeof end.received, nullptr, &end.reading) &&
      GetLastError() != ERROR_IO_PENDING)
    return std::nullopt;
  end.is_reading = WaitForSingleObject(end.reading.hEvent, static_cast<DWORD>(timeout_ms)) == WAIT_TIMEOUT;
  if (end.is_reading) return std::string_view();
  DWORD size = 0;
  if (!GetOverlappedResult(end.pipe, &end.reading, &size, TRUE)) return std::nullopt;
  return std::string_view(end.received, size);
}

}  // namespace clus::host

#pragma once
// What all exports share: the guard, texts, memory that the caller frees, and answers in the caller's buffers.
#include <cstring>
#include <memory>
#include <new>
#include <string>
#include <string_view>

#include "base/kept_errno.hpp"
#include "base/result.hpp"
#include "resapi.h"

namespace clus::resutils {

// ---- errors ---------------------------------------------------------------------------------------------------------

inline constexpr Error kBadArguments = from_win32(ERROR_BAD_ARGUMENTS);

template <class Code>
Error error_of(Code code) {
  return from_win32(static_cast<DWORD>(code));
}
inline Error last_error() { return from_win32(GetLastError()); }

// Runs the body of an export. No exception leaves the library, and the caller's last error comes back.
template <class Outcome, class Body>
Outcome caught(const Body& body) noexcept {
  [[maybe_unused]] const KeptErrno kept{};
  const DWORD before = GetLastError();
  Outcome outcome = [&]() -> Outcome {
    try {
      return body();
    } catch (const std::bad_alloc&) {
      return Error::NotEnoughMemory;
    } catch (...) {
      return Error::InternalError;
    }
  }();
  SetLastError(before);
  return outcome;
}

// For functions that return a Win32 code. The body returns Status or Error.
template <class Body>
DWORD guard(const Body& body) noexcept {
  return to_win32(caught<Status>(body).error());
}

// For functions that return a value, or `failure` with a last error. The body returns Result<T>.
template <class T, class Body>
T guard_value(T failure, const Body& body) noexcept {
  const auto result = caught<Result<T>>(body);
  if (result) return *result;
  SetLastError(to_win32(result.error()));
  return failure;
}

// ---- texts ----------------------------------------------------------------------------------------------------------

using Text = std::basic_string<WCHAR>;
using TextView = std::basic_string_view<WCHAR>;

Text wide(std::string_view utf8);
Result<std::string> narrow(TextView text);  // InvalidName: it has an unpaired surrogate
bool same_name(TextView a, TextView b);     // in any case

// A text as the bytes of a value, with its terminator, and back.
std::string bytes_of(TextView text);
Text text_of(std::string_view bytes);

inline std::string_view bytes_at(const void* data, std::size_t size) { return {static_cast<const char*>(data), size}; }

// ---- memory that the caller frees -----------------------------------------------------------------------------------

struct LocalFreer {
  void operator()(void* memory) const { LocalFree(memory); }
};
using Local = std::unique_ptr<void, LocalFreer>;

// Zeros follow the copy, so that a text or a multi-string always ends. No bytes give null.
Local local_copy(std::string_view bytes);

// Hands a copy and its size to the caller. Either pointer may be null.
template <class T>
void give_copy(std::string_view bytes, T** out, DWORD* cb = nullptr) {
  if (out) *out = static_cast<T*>(local_copy(bytes).release());
  if (cb) *cb = static_cast<DWORD>(bytes.size());
}

inline LPWSTR text_copy(TextView text) { return static_cast<LPWSTR>(local_copy(bytes_of(text)).release()); }

// ---- the caller's buffers -------------------------------------------------------------------------------------------

// Stores a text. *cch is the capacity, and then the size, both with the terminator. MoreData: only the size is stored.
Status put_text(TextView text, LPWSTR buffer, DWORD* cch);

// Both of these fail with MoreData, if one does. The other one's size is stored even so.
inline Status both(Status first, Status second) { return first ? second : first; }

}  // namespace clus::resutils

#pragma once
// Per-thread error messages ("causes") that accompany Win32 error codes. Code that detects an error records a message
// with keep(), and returns the error code as usual. If the API function then fails with that code, the application can
// read the message until the thread's next failing call.
#include <atomic>
#include <cstddef>
#include <string_view>

#include "base/error.hpp"

namespace clus::cause {

// Records `text` as this thread's message for `error`, replacing any earlier message, and returns `error`. Write one or
// two whole sentences, with the path, name or key in question and the remedy. A text longer than kMost bytes is
// shortened in the middle.
Error keep(Error error, std::string_view text) noexcept;

// Records `text` as this thread's message for `error`, unless that error already has a message. Returns `error`.
Error keep_default(Error error, std::string_view text) noexcept;

// Writes `text` to the error log, records it as this thread's message for `error`, and returns `error`.
Error tell(Error error, std::string_view text) noexcept;

// Attaches this thread's recorded error message to the new code `error`, and returns `error`. Use it when translating
// one error code into another.
Error restate(Error error) noexcept;

// Returns the message that this thread has recorded for `error`, or an empty text. Valid until the next keep().
std::string_view kept_for(Error error) noexcept;

// Discards the error message that this thread has recorded during the current API call. Use it after recovering from an
// error.
void forget() noexcept;

// Whether any thread has ever recorded an error message. While false, successful API calls skip the thread-local
// cleanup.
extern constinit std::atomic<bool> any_told;

// Finishes an API call whose result is `error`. On failure, the message recorded for that code, or an empty text,
// becomes of_last_failure(). In any case, the thread's next call starts without a recorded message.
void settle(Error error) noexcept;

// Publishes or discards the thread's recorded error message, depending on the call's result `error`. Call it at the end
// of each exported function.
inline void end_call(Error error) noexcept {
  if (error != Error::None || any_told.load(std::memory_order_relaxed)) settle(error);
}

// Returns the error message of this thread's last failing API call, or an empty text. Valid until the thread's next API
// call.
std::string_view of_last_failure() noexcept;

inline constexpr std::size_t kMost = 1000;
struct Cause {
  Error error;  // the error code that `text` explains; Error::None if there is no message
  std::size_t size;
  char text[kMost];
};

// Saves this thread's recorded error message, and restores it on destruction. Use it around a callback or a side
// operation, whose errors must not replace the message of the current API call.
class Interlude {
 public:
  Interlude() noexcept;
  ~Interlude();
  Interlude(const Interlude&) = delete;
  Interlude& operator=(const Interlude&) = delete;

 private:
  Cause told_{};
};

}  // namespace clus::cause

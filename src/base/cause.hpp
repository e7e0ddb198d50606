#pragma once
// A "cause" is a text that explains an error to the user. The layer that knows the cause records it for the thread, and
// returns the error code as usual. If the exported function then fails with that error, the thread keeps the text until
// its next failing call.
#include <atomic>
#include <cstddef>
#include <string_view>

#include "base/error.hpp"

namespace clus::cause {

// Records `text` as this thread's explanation of `error` (the pending cause), replacing any earlier one, and returns
// `error`. Write one or two whole sentences, with the path, name or key in question and the remedy. A text longer than
// kMost bytes is shortened in the middle.
Error keep(Error error, std::string_view text) noexcept;

// Records `text` as the explanation of `error`, unless this thread has already recorded one. Returns `error`.
Error keep_default(Error error, std::string_view text) noexcept;

// Logs `text` as an error, and records it as the cause with keep(). Returns `error`.
Error tell(Error error, std::string_view text) noexcept;

// Moves this thread's recorded explanation to `error`, for a caller that translates the error code. Returns `error`.
Error restate(Error error) noexcept;

// Returns the explanation that this thread has recorded for `error`, or an empty text. Valid until the next keep().
std::string_view kept_for(Error error) noexcept;

// Discards the explanation that this thread has recorded during the current call. Call it after handling an error.
void forget() noexcept;

// Whether any thread has ever recorded a cause. Until then, successful calls skip settle().
extern constinit std::atomic<bool> any_told;

// Ends an API call for this thread, and clears the pending cause. If the call failed, of_last_failure() then returns
// the text that was recorded for `error`, or an empty one.
void settle(Error error) noexcept;

// Must be called at the end of each exported function, with its result.
inline void end_call(Error error) noexcept {
  if (error != Error::None || any_told.load(std::memory_order_relaxed)) settle(error);
}

// Returns the cause of this thread's last failing API call, or an empty text. Valid until the thread's next API call.
std::string_view of_last_failure() noexcept;

inline constexpr std::size_t kMost = 1000;
struct Cause {
  Error error;  // Error::None if no cause is recorded
  std::size_t size;
  char text[kMost];
};

// Saves this thread's pending cause, and restores it at the end of the scope. Use it around a callback or a side
// operation, whose errors must not replace the cause of the current call.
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

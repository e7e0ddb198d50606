#pragma once
// The cause of an error in words, for whoever has to put it right. The layer that knows the cause tells it and returns the
// error as always. When an exported function ends with that error, its thread keeps the text until its next failing call.
#include <atomic>
#include <cstddef>
#include <string_view>

#include "base/error.hpp"

namespace clus::cause {

// Keeps one or two whole sentences, with the path, name or key in question and the remedy, for a call of this thread that
// fails with `error`. A later text replaces an earlier one. Returns the error. What exceeds kMost bytes loses its middle.
Error keep(Error error, std::string_view text) noexcept;

// The same where nothing was told of this error yet.
Error keep_default(Error error, std::string_view text) noexcept;

// As keep(), and writes the text to the log as an error.
Error tell(Error error, std::string_view text) noexcept;

// The call is to end with another error than the one for which the text was told. Returns that error.
Error restate(Error error) noexcept;

// Returns the text that this thread has kept for `error`, to pass it on; empty: none. Valid until it keeps another.
std::string_view kept_for(Error error) noexcept;

// Drops what this thread has told since its last call ended: the error was dealt with.
void forget() noexcept;

// Ends an exported function. One that fails takes the text that was told for its error, or none; one that succeeds leaves
// the cause of the last failing call.
extern constinit std::atomic<bool> any_told;  // by any thread, ever
void settle(Error error) noexcept;
inline void end_call(Error error) noexcept {
  if (error != Error::None || any_told.load(std::memory_order_relaxed)) settle(error);
}

// Of the last failing call of this thread; empty: not known. Valid until the thread calls again.
std::string_view of_last_failure() noexcept;

inline constexpr std::size_t kMost = 1000;
struct Cause {
  Error error;  // None: there is none
  std::size_t size;
  char text[kMost];
};

// Lets a function of the caller run in the middle of a call: what that calls has causes of its own.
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

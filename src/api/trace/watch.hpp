#pragma once
// Passes each API call to the trace, the call observer and `clusctl explore`. Only an injected disturbance changes the
// call's last error or error cause.
#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>

namespace clus::api::trace {

using Word = std::uint64_t;  // the bits of an argument or a result

// Whether API calls may need tracing. Starts as true, so that the first call, not the library's loading, reads the
// settings.
extern constinit std::atomic<bool> watching;
inline bool may_be_watched() noexcept { return watching.load(std::memory_order_relaxed); }

class Watch {
 public:
  // `prototype` is the declaration from the public header, without WINAPI. Both arguments must stay valid until end().
  Watch(const char* prototype, std::span<const Word> arguments) noexcept;
  ~Watch();
  Watch(const Watch&) = delete;
  Watch& operator=(const Watch&) = delete;

  // Returns the failure that a disturbance substitutes for the call, or nothing if the call must run.
  std::optional<Word> answer() const noexcept;

  // Traces the finished call, and returns the result that the program sees.
  Word end(Word result) noexcept;

  // Records that the call succeeded, although an injected fault replaces its reply with an error.
  void note_lost_success() noexcept { has_lost_success_ = true; }

 private:
  struct Begun;
  std::unique_ptr<Begun> begun_;  // null if the call is not traced
  bool has_lost_success_ = false;
};

// Makes the next API call reread CLUSAPI_TRACE, and check whether the state folder records calls.
void read_settings_again() noexcept;

// This process ignores CLUSAPI_TRACE from now on.
void turn_trace_off() noexcept;

class ExploredProcess;
class SeenHandles;
ExploredProcess* explored_process();  // null outside of `clusctl explore`
SeenHandles& seen_handles();

// Traces a call of a stub export that has no public prototype, and so shows no arguments.
void without_prototype(const char* function, std::uint32_t status) noexcept;

// Reports leaked handles when the process exits or the library is unloaded.
void end_trace(bool is_unloaded) noexcept;

}  // namespace clus::api::trace

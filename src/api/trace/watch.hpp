#pragma once
// Reports each API call to the trace, the observer set by ClusapiObserveCalls, and `clusctl explore`. Leaves the call's
// last error and error text unchanged, unless `clusctl explore` injects a failure.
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
  // Begins tracing an API call. `prototype` is the function's declaration, without WINAPI. Both arguments must stay
  // valid until end().
  Watch(const char* prototype, std::span<const Word> arguments) noexcept;
  ~Watch();
  Watch(const Watch&) = delete;
  Watch& operator=(const Watch&) = delete;

  // Returns the error result that `clusctl explore` injects in place of the API call, or nothing if the call must run.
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

// Makes the next API call reread the trace settings, and check whether the state folder has a call log.
void read_settings_again() noexcept;

// Disables the API call trace for this process, whatever CLUSAPI_TRACE or the configuration says.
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

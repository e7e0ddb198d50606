#pragma once
// A call of the program, as the trace and the observer see it. Only a disturbance of `clusctl explore`
// changes the last error or the cause.
#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>

namespace clus::api::trace {

using Word = std::uint64_t;  // the bits of an argument or a result

// Also true until a call has read the settings, so that loading the library does no work.
extern constinit std::atomic<bool> watching;
inline bool may_be_watched() noexcept { return watching.load(std::memory_order_relaxed); }

class Watch {
 public:
  // `prototype` is that of the header, without WINAPI. It and the arguments live until end().
  Watch(const char* prototype, std::span<const Word> arguments) noexcept;
  ~Watch();
  Watch(const Watch&) = delete;
  Watch& operator=(const Watch&) = delete;

  // Returns the result of a call that is not to be made, because a disturbance fails it.
  std::optional<Word> answer() const noexcept;

  // Returns the result that the program gets.
  Word end(Word result) noexcept;

  // The call has succeeded, although end() gets the error of a lost reply.
  void note_lost_success() noexcept { has_lost_success_ = true; }

 private:
  struct Begun;
  std::unique_ptr<Begun> begun_;  // null: there is no trace
  bool has_lost_success_ = false;
};

// The next call reads CLUSAPI_TRACE again, and looks whether its state folder records calls.
void read_settings_again() noexcept;

// This process ignores CLUSAPI_TRACE from now on.
void turn_trace_off() noexcept;

class ExploredProcess;
class SeenHandles;
ExploredProcess* explored_process();  // null outside of `clusctl explore`
SeenHandles& seen_handles();

// For a function without a public prototype, which has done nothing.
void without_prototype(const char* function, std::uint32_t status) noexcept;

// Lists the handles that were never closed: the process ends, or the library is unloaded.
void end_trace(bool is_unloaded) noexcept;

}  // namespace clus::api::trace

#pragma once
// Tracks which exported function a thread is executing, so that faults injected for that function can trigger.
//
// An export's wrapper (trace/entry.hpp) declares a Call, which sets the thread's current function; a nested Call keeps
// the outer function. The first access to a cluster clears the current function (call_faults.hpp), so faults trigger
// only once per call.
#include "engine/export_call.hpp"

namespace clus::api {

#if defined(__MINGW32__)

// Holds each thread's current API call in a TLS slot, because MinGW leaks thread_local variables when the library is
// unloaded. get() and set() preserve the last error.
class NameOfThread {
 public:
  const engine::ExportCall* get() const noexcept;
  void set(const engine::ExportCall* name) const noexcept;

  // Frees the TLS slot when the library is unloaded.
  static void end_all() noexcept;
};

#else

// Gets and sets this thread's current API call. Caches the address of the thread_local variable, for speed.
class NameOfThread {
 public:
  const engine::ExportCall* get() const noexcept { return *name_; }
  void set(const engine::ExportCall* name) const noexcept { *name_ = name; }

 private:
  static inline constinit thread_local const engine::ExportCall* of_this_thread_ = nullptr;
  const engine::ExportCall** const name_ = &of_this_thread_;
};

#endif

// Adds the object names and the control code in the call's arguments to `facts`, for matching against faults.
void read_call_arguments(const engine::ExportCall& call, faults::FunctionCall& facts);

class Call {
 public:
  explicit Call(const char* function, const char* prototype = nullptr,
                std::span<const std::uint64_t> arguments = {}) noexcept
      : call_{function, prototype, arguments, prototype ? read_call_arguments : nullptr} {
    if (const engine::ExportCall* const outer = name_.get()) call_.function = outer->function;
    name_.set(&call_);
  }
  ~Call() { name_.set(nullptr); }
  Call(const Call&) = delete;
  Call& operator=(const Call&) = delete;

  const engine::ExportCall& get() const noexcept { return call_; }

  // Returns and clears this thread's current API call. Returns null if the call has already accessed a cluster.
  static const engine::ExportCall* take_name() noexcept {
    const NameOfThread name{};
    const engine::ExportCall* const function = name.get();
    name.set(nullptr);
    return function;
  }

 private:
  const NameOfThread name_{};
  engine::ExportCall call_;
};

// Hides the current API call while a user callback runs, so that API calls made by the callback trigger their own
// injected faults.
class NameAside {
 public:
  NameAside() = default;
  ~NameAside() { NameOfThread().set(function_); }
  NameAside(const NameAside&) = delete;
  NameAside& operator=(const NameAside&) = delete;

 private:
  const engine::ExportCall* const function_ = Call::take_name();
};

}  // namespace clus::api

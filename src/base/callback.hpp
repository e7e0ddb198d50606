#pragma once
// Calls the application's callbacks safely. On Windows, Visual C++ and .NET throw structured exceptions, which the g++
// runtime does not catch and for which it runs no destructors. These functions catch such exceptions, so that the
// library can clean up. A crash of native code is not caught: it must reach the debugger or crash handler with its
// stack intact. In a process that has loaded .NET, access violations and integer faults are caught too, because .NET
// throws exceptions with the same codes.
#include <exception>

namespace clus {

#if defined(_WIN32)
// Calls `function(context)`. Returns false, with the stack unwound, if the call threw a structured exception.
bool call_with_seh_frame(void (*function)(const void*), const void* context);
#endif

// Runs `call`, and returns false if it threw a Windows structured exception. Exceptions of g++ pass through. Unwinding
// skips destructors, so `call` must do nothing but invoke the application's callback.
template <class Call>
[[nodiscard]] bool try_callback(const Call& call) {
#if defined(_WIN32)
  return call_with_seh_frame([](const void* context) { (*static_cast<const Call*>(context))(); }, &call);
#else
  call();
  return true;
#endif
}

struct CallbackException : std::exception {
  const char* what() const noexcept override { return "The callback threw an exception."; }
};

// Runs `call` through try_callback(), and rethrows a structured exception as a CallbackException.
template <class Call>
void run_callback(const Call& call) {
  if (!try_callback(call)) throw CallbackException();
}

}  // namespace clus

#pragma once
// Calls code of the application. On Windows, Visual C++ and .NET throw structured exceptions, which the runtime of g++
// does not catch and for which it runs no destructors. They are stopped here, so that the library can clean up.
// A crash of native code is not stopped: it has to reach the debugger or the crash handler with its stack intact.
#include <exception>

namespace clus {

#if defined(_WIN32)
// Returns false if a structured exception ended the function. Its frames have then been unwound.
bool call_with_seh_frame(void (*function)(const void*), const void* context);
#endif

// Returns false if the callback threw a structured exception. Exceptions of g++ pass through.
// `call` only calls the callback: it must neither throw itself nor own an object with a destructor.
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

// Like try_callback, but rethrows a structured exception as a CallbackException.
template <class Call>
void run_callback(const Call& call) {
  if (!try_callback(call)) throw CallbackException();
}

}  // namespace clus

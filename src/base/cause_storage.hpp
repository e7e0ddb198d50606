#pragma once
// Per-thread storage for the texts that explain errors (cause.hpp). None of the storage outlives the library.
// Implemented by cause_storage.cpp, or for MinGW by cause_storage_mingw.cpp.
#include "base/cause.hpp"

namespace clus::cause {

struct Causes {
  Cause told;   // the error message recorded during the current API call
  Cause known;  // the error message of the last failing API call
};

// Returns this thread's storage for error messages. May return null if the thread has never recorded a message.
Causes* causes_of_thread() noexcept;

// Returns this thread's storage, allocating it if necessary. Returns null if out of memory.
Causes* make_causes_of_thread() noexcept;

// Frees the calling thread's storage. The library's entry point calls this when a thread exits.
void end_thread() noexcept;
// Frees the error messages of all threads. Call it only during the unloading of the library.
void end_all() noexcept;

}  // namespace clus::cause

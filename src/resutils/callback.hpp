#pragma once
// Calls a callback for which the SDK names no calling convention.
#include <cstdint>

#include "resapi.h"

namespace clus::resutils {

#if defined(__i386__) && defined(__GNUC__)

// A stdcall function takes its arguments off the stack, and a cdecl one does not. So the stack pointer is put back.
[[gnu::noipa]] inline DWORD call_with_four(std::uintptr_t function, const std::uintptr_t* arguments) {
  __asm__ volatile(
      "movl %%esp, %%esi\n\tandl $-16, %%esp\n\t"
      "pushl 12(%%edx)\n\tpushl 8(%%edx)\n\tpushl 4(%%edx)\n\tpushl (%%edx)\n\t"
      "call *%%eax\n\tmovl %%esi, %%esp"
      : "+a"(function), "+d"(arguments)
      :
      : "ecx", "esi", "cc", "memory");
  return static_cast<DWORD>(function);
}

inline std::uintptr_t word_of(const void* pointer) { return reinterpret_cast<std::uintptr_t>(pointer); }
inline std::uintptr_t word_of(CLUSTER_NODE_STATE state) { return static_cast<std::uintptr_t>(state); }

template <class... Parameters>
DWORD call_back(DWORD (*function)(Parameters...), Parameters... arguments) {
  const std::uintptr_t words[4] = {word_of(arguments)...};
  return call_with_four(reinterpret_cast<std::uintptr_t>(function), words);
}

#else

template <class... Parameters>
DWORD call_back(DWORD (*function)(Parameters...), Parameters... arguments) {
  return function(arguments...);
}

#endif

}  // namespace clus::resutils

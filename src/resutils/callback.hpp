#pragma once
// Calls the callbacks for which the SDK specifies no calling convention, so that on x86 they may be cdecl or stdcall.
#include <cstdint>

#include "base/callback.hpp"
#include "resapi.h"

namespace clus::resutils {

#if defined(__i386__) || defined(_M_IX86)

// Calls a cdecl or stdcall function with four arguments. Restores the stack pointer afterwards, because only stdcall
// functions pop their arguments.
#if defined(_MSC_VER)
__declspec(noinline) inline DWORD call_with_four(std::uintptr_t function, const std::uintptr_t* arguments) {
  DWORD result = 0;
  // clang-format off
  __asm {
    mov eax, function
    mov edx, arguments
    mov esi, esp
    push dword ptr [edx + 12]
    push dword ptr [edx + 8]
    push dword ptr [edx + 4]
    push dword ptr [edx]
    call eax
    mov esp, esi
    mov result, eax
  }
  return result;
  // clang-format on
}
#else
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
#endif

inline std::uintptr_t word_of(const void* pointer) { return reinterpret_cast<std::uintptr_t>(pointer); }
inline std::uintptr_t word_of(CLUSTER_NODE_STATE state) { return static_cast<std::uintptr_t>(state); }

template <class... Parameters>
DWORD call_in_any_convention(DWORD (*function)(Parameters...), Parameters... arguments) {
  const std::uintptr_t words[4] = {word_of(arguments)...};
  return call_with_four(reinterpret_cast<std::uintptr_t>(function), words);
}

#else

template <class... Parameters>
DWORD call_in_any_convention(DWORD (*function)(Parameters...), Parameters... arguments) {
  return function(arguments...);
}

#endif

// Calls an application's enumeration callback. Returns its result, or ERROR_INTERNAL_ERROR if it throws a Windows
// structured exception.
template <class... Parameters>
DWORD call_back(DWORD (*function)(Parameters...), Parameters... arguments) {
  DWORD result = ERROR_SUCCESS;
  return try_callback([&] { result = call_in_any_convention(function, arguments...); }) ? result : ERROR_INTERNAL_ERROR;
}

}  // namespace clus::resutils

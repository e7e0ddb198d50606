#pragma once
// Hooks that record, for a warning, when a program on a simulated node changes a real registry key or service. Only the
// program's own imports are hooked, so the registry writes of Windows' DLLs do not count. table.cpp lists the
// functions.
#include <utility>

#include "preload/host_access.hpp"
#include "preload/node/hook.hpp"

namespace clus::preload::changes {

template <class Result>
Result of_service(Result result) {
  if (result) note_change_of_host(L"services");
  return result;
}

// A generic hook that calls the Windows function, and on success records that the real computer was changed: its
// registry if `Result` is LSTATUS, otherwise a service. `Id` gives each hooked function its own instantiation.
template <int Id, class Result, class Parameters>
struct Function;

template <int Id, class Result, std::size_t... Indexes>
struct Function<Id, Result, std::index_sequence<Indexes...>> {
  static Result WINAPI hook(typename AnyParameter<Indexes>::Type... arguments) {
    const Result result = call_original<&hook>(arguments...);
    if constexpr (std::is_same_v<Result, LSTATUS>) {
      if (result == ERROR_SUCCESS) note_change_of_host(L"registry");
      return result;
    } else {
      return of_service(result);
    }
  }
};

template <int Id, class Result, std::size_t ParameterCount>
inline constexpr auto kHook = &Function<Id, Result, std::make_index_sequence<ParameterCount>>::hook;

template <class Char>
LSTATUS WINAPI create_key(HKEY parent, const Char* name, DWORD reserved, Char* key_class, DWORD options, REGSAM access,
                          SECURITY_ATTRIBUTES* security, HKEY* key, DWORD* disposition) {
  DWORD own = 0;
  if (!disposition) disposition = &own;
  const LSTATUS result =
      call_original<&create_key<Char>>(parent, name, reserved, key_class, options, access, security, key, disposition);
  if (result == ERROR_SUCCESS && *disposition == REG_CREATED_NEW_KEY) note_change_of_host(L"registry");
  return result;
}

}  // namespace clus::preload::changes

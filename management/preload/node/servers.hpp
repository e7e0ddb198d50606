#pragma once
// Hooks of the Windows functions whose first parameter names a server. Windows would search the network for a simulated
// name, so the hooks redirect the call to the host (the real local computer), or fail it. table.cpp names the function
// that each hook replaces.
#include <utility>

#include "preload/node/hook.hpp"

namespace clus::preload::servers {

// Says when the real local computer may answer a call, such as NetShareEnum, that names a simulated computer.
enum class HostServes {
  All,      // always, because every computer gives the same result, as for a well-known account
  OwnNode,  // only if the call names the program's own node, because the result depends on the computer
  None      // never, because the call changes the computer; CLUSAPI_ALLOW_ON_HOST can exempt the own node
};

// Returns whether `server` is simulated and the call should go to the real local computer instead. Throws a Refusal if
// the call must fail.
bool goes_to_host(const std::wstring& server, HostServes serves);

// A generic hook for a function whose first parameter names a server. For a simulated server, it redirects the call to
// the real local computer, or fails it. `Id` gives each hooked function its own instantiation.
template <int Id, HostServes Serves, class Result, class Char, class Parameters>
struct Function;

template <int Id, HostServes Serves, class Result, class Char, std::size_t... Others>
struct Function<Id, Serves, Result, Char, std::index_sequence<Others...>> {
  static Result WINAPI hook(const Char* server, typename AnyParameter<Others>::Type... others) {
    const DWORD code = error_of([&] { server = goes_to_host(decode(server), Serves) ? nullptr : server; });
    if (code == ERROR_SUCCESS) return call_original<&hook>(server, others...);
    if constexpr (std::is_same_v<Result, DWORD>) {
      return code;
    } else {
      SetLastError(code);
      return Result{};
    }
  }
};

template <int Id, HostServes Serves, class Result, class Char, std::size_t ParameterCount>
inline constexpr auto kHook = &Function<Id, Serves, Result, Char, std::make_index_sequence<ParameterCount - 1>>::hook;

// Hooks of NetWkstaGetInfo, NetServerGetInfo and NetGetJoinInformation, which report the simulated computer's name,
// domain and version.
DWORD WINAPI workstation_info(const wchar_t* server, DWORD level, void** info);
DWORD WINAPI server_info(const wchar_t* server, DWORD level, void** info);
DWORD WINAPI join_information(const wchar_t* server, wchar_t** name, DWORD* status);

}  // namespace clus::preload::servers

#pragma once
// The functions of Windows whose first parameter names a server. Windows does not know a simulated name, and would look
// for it in the network. So such a call goes to the host, or fails. Each hook has the contract of the function that
// table.cpp pairs it with.
#include <utility>

#include "preload/node/hook.hpp"

namespace clus::preload::servers {

// For which simulated computers the host may answer.
enum class HostServes {
  All,      // the answer is alike everywhere, as for a well-known account
  OwnNode,  // it reads the computer
  None      // it changes the computer
};

// Returns whether the call goes to the host in place of the named server. Throws a Refusal.
bool goes_to_host(const std::wstring& server, HostServes serves);

// A function that returns a DWORD returns its error, and any other sets the last error. `Id` tells two functions with
// the same signature apart.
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

// These have the name, domain and version of the simulated computer.
DWORD WINAPI workstation_info(const wchar_t* server, DWORD level, void** info);
DWORD WINAPI server_info(const wchar_t* server, DWORD level, void** info);
DWORD WINAPI join_information(const wchar_t* server, wchar_t** name, DWORD* status);

}  // namespace clus::preload::servers

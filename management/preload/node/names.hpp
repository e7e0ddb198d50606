#pragma once
// Hooks that return the simulated node's computer name and domain. table.cpp names the function that each hook
// replaces.
#include <winsock2.h>
// iphlpapi.h must come after winsock2.h.
#include <iphlpapi.h>

#include "preload/files.hpp"
#include "preload/node/hook.hpp"

namespace clus::preload::names {

inline std::wstring own_domain() { return Computers().status(own_name()).domain; }

// Returns the network name that a resource passed to this program in the _CLUSTER_NETWORK_* variables, or "". The
// program sees that name as its computer name. Source: Microsoft, "GetHostNameW".
inline std::wstring network_name_in(COMPUTER_NAME_FORMAT format) {
  constexpr const wchar_t* kVariables[] = {L"_CLUSTER_NETWORK_NAME_", L"_CLUSTER_NETWORK_HOSTNAME_",
                                           L"_CLUSTER_NETWORK_DOMAIN_", L"_CLUSTER_NETWORK_FQDN_"};
  const auto index = static_cast<std::size_t>(format);
  const std::wstring name = index < std::size(kVariables) ? environment_variable(kVariables[index]) : L"";
  return name.empty() && format == ComputerNameDnsHostname ? network_name_in(ComputerNameNetBIOS) : name;
}

inline std::wstring name_in(COMPUTER_NAME_FORMAT format) {
  if (std::wstring of_role = network_name_in(format); !of_role.empty()) return of_role;
  switch (format) {
    case ComputerNameNetBIOS:
    case ComputerNamePhysicalNetBIOS:
      return own_netbios_name();
    case ComputerNameDnsHostname:
    case ComputerNamePhysicalDnsHostname:
      return own_name();
    case ComputerNameDnsDomain:
    case ComputerNamePhysicalDnsDomain:
      return own_domain();
    case ComputerNameDnsFullyQualified:
    case ComputerNamePhysicalDnsFullyQualified: {
      const std::wstring domain = own_domain();
      return domain.empty() ? own_name() : own_name() + L'.' + domain;
    }
    default:
      throw Refusal{ERROR_INVALID_PARAMETER};
  }
}

template <class Char>
void copy_name(COMPUTER_NAME_FORMAT format, Char* buffer, DWORD* cch, DWORD if_too_small) {
  if (!cch || (!buffer && *cch != 0)) throw Refusal{ERROR_INVALID_PARAMETER};
  const auto name = encode<Char>(name_in(format));
  const bool fits = name.size() < *cch;
  *cch = static_cast<DWORD>(name.size() + (fits ? 0 : 1));
  if (!fits) throw Refusal{if_too_small};
  buffer[name.copy(buffer, name.size())] = 0;
}

template <class Char>
BOOL WINAPI computer_name(Char* buffer, DWORD* cch) {
  return succeeds([&] { copy_name(ComputerNameNetBIOS, buffer, cch, ERROR_BUFFER_OVERFLOW); });
}

template <class Char>
BOOL WINAPI computer_name_ex(COMPUTER_NAME_FORMAT format, Char* buffer, DWORD* cch) {
  return succeeds([&] { copy_name(format, buffer, cch, ERROR_MORE_DATA); });
}

template <class Char>
int WINAPI host_name(Char* buffer, int cch) {
  Char real[256];
  // Call the real gethostname only to get its errors, such as that of a missing WSAStartup.
  if (call_original<&host_name<Char>>(real, 256) != 0) return SOCKET_ERROR;
  DWORD capacity = buffer && cch > 0 ? cch : 0;
  return succeeds([&] { copy_name(ComputerNameDnsHostname, buffer, &capacity, WSAEFAULT); }) ? 0 : SOCKET_ERROR;
}

inline DWORD WINAPI network_parameters(FIXED_INFO* info, ULONG* cb) {
  if (const DWORD code = call_original<&network_parameters>(info, cb); code != ERROR_SUCCESS) return code;
  return error_of([&] {
    lstrcpynA(info->HostName, encode<char>(own_name()).c_str(), sizeof info->HostName);
    lstrcpynA(info->DomainName, encode<char>(own_domain()).c_str(), sizeof info->DomainName);
  });
}

}  // namespace clus::preload::names

#pragma once
// Winsock hooks that resolve simulated names to their loopback addresses, and back, as resolver_posix.c does on Linux.
// Winsock receives the address instead of the name, so it queries no DNS server, which might know a production server
// of that name. table.cpp names the function that each hook replaces.
#include <winsock2.h>
// ws2tcpip.h must come after winsock2.h.
#include <ws2tcpip.h>

#include "preload/node/hook.hpp"

namespace clus::preload::resolver {

// The leading members that ADDRINFOA, ADDRINFOW and ADDRINFOEX have in common.
template <class Char>
struct AddressInfo {
  int flags, family, socket_type, protocol;
  std::size_t cb_address;
  Char* canonical_name;
};

// Look up a simulated computer. Return nothing if the name or address is not simulated, or if the query fails.
std::optional<ComputerStatus> look_up_host(const std::wstring& name);
std::optional<ComputerStatus> by_name(const std::wstring& name);
std::optional<ComputerStatus> by_address(const sockaddr* address, int cb);

// Saves the original ai_canonname of a getaddrinfo result in which a hook has put a simulated name. The original is put
// back before Winsock frees the result.
struct SystemsName {
  void* text;
};

// Calls the system's resolver `look_up`, with the loopback address in place of a simulated name, and corrects the
// canonical name. The address string is never freed, because the lookup may be asynchronous.
template <class Char, class LookUp>
int resolve(const Char* name, const AddressInfo<Char>* hints, AddressInfo<Char>** found, const LookUp& look_up) {
  const int flags = hints ? hints->flags : 0;
  Char* full_name = nullptr;
  const DWORD code = error_of([&] {
    const auto host = name && (flags & AI_NUMERICHOST) == 0 ? by_name(decode(name)) : std::nullopt;
    if (!host) return;
    name = lasting(encode<Char>(host->loopback));
    full_name = lasting(encode<Char>(host->host_name));
  });
  const int result = code == ERROR_SUCCESS ? look_up(name) : static_cast<int>(code);
  if (result == 0 && full_name && (flags & (AI_CANONNAME | AI_FQDN)) != 0)
    error_of([&] {
      HandleMap<SystemsName>::instance().add(*found,
                                             std::make_shared<SystemsName>(SystemsName{(*found)->canonical_name}));
      (*found)->canonical_name = full_name;
    });
  return result;
}

template <class Char>
int WINAPI address_info(const Char* name, const Char* service, const AddressInfo<Char>* hints,
                        AddressInfo<Char>** found) {
  return resolve(name, hints, found,
                 [&](const Char* asked) { return call_original<&address_info<Char>>(asked, service, hints, found); });
}

template <class Char>
int WINAPI address_info_ex(const Char* name, const Char* service, DWORD name_space, void* provider,
                           const AddressInfo<Char>* hints, AddressInfo<Char>** found, void* timeout, void* overlapped,
                           void* completion, void* cancellation) {
  return resolve(name, hints, found, [&](const Char* asked) {
    return call_original<&address_info_ex<Char>>(asked, service, name_space, provider, hints, found, timeout,
                                                 overlapped, completion, cancellation);
  });
}

template <class Char, bool IsEx>
void WINAPI free_address_info(AddressInfo<Char>* found) {
  auto& replaced = HandleMap<SystemsName>::instance();
  if (const auto name = replaced.find(found)) found->canonical_name = static_cast<Char*>(name->text);
  replaced.remove(found);
  call_original<&free_address_info<Char, IsEx>>(found);
}

template <class Char>
int WINAPI name_info(const sockaddr* address, int cb, Char* name, DWORD cch_name, Char* service, DWORD cch_service,
                     int flags) {
  std::basic_string<Char> found;
  error_of([&] {
    if (const auto host = name && (flags & NI_NUMERICHOST) == 0 ? by_address(address, cb) : std::nullopt)
      found =
          encode<Char>(host->host_name.substr(0, (flags & NI_NOFQDN) != 0 ? host->host_name.find(L'.') : found.npos));
  });
  if (found.empty()) return call_original<&name_info<Char>>(address, cb, name, cch_name, service, cch_service, flags);
  if (found.size() >= cch_name) {
    SetLastError(WSAEFAULT);
    return WSAEFAULT;
  }
  name[found.copy(name, found.size())] = 0;
  if (!service) return 0;
  return call_original<&name_info<Char>>(address, cb, nullptr, DWORD{0}, service, cch_service, flags & ~NI_NAMEREQD);
}

hostent* WINAPI host_by_name(const char* name);
hostent* WINAPI host_by_address(const char* address, int cb, int family);

}  // namespace clus::preload::resolver

#include "preload/node/resolver.hpp"

#include <cstring>

#include "preload/host_access.hpp"
#include "preload/hosts_file.h"

namespace clus::preload::resolver {
namespace {

// Overrides a simulated computer's address if the hosts file maps `name` to a loopback address. Also reads /etc/hosts,
// which Wine uses.
void apply_hosts_file(const std::wstring& name, ComputerStatus& host) {
  wchar_t folder[MAX_PATH]{};
  GetSystemDirectoryW(folder, MAX_PATH);
  const std::wstring files[] = {std::wstring(folder) + LR"(\drivers\etc\hosts)", LR"(\\?\unix\etc\hosts)"};
  char address[kAddressSize]{};
  for (const std::wstring& file : files)
    if (find_loopback_entry(_wfopen(file.c_str(), L"r"), encode<char>(name).c_str(), address))
      host.loopback = decode(address);
}

// Returns a hostent for a simulated computer. The entry is Winsock's per-thread buffer, which the next call overwrites.
hostent* entry_of(const ComputerStatus& host) {
  hostent* const entry = call_original<&host_by_name>(encode<char>(host.loopback).c_str());
  if (!entry) throw Refusal{GetLastError()};
  entry->h_name = lasting(encode<char>(host.host_name));
  return entry;
}

}  // namespace

std::optional<ComputerStatus> look_up_host(const std::wstring& name) try {
  if (!has_state_folder()) return {};
  ComputerStatus host = Computers().status(name);
  if (!host.is_known) return {};
  return host;
} catch (const Refusal&) {
  return {};
}

std::optional<ComputerStatus> by_name(const std::wstring& name) {
  if (name.empty() && !own_name().empty()) return look_up_host(own_name());
  // Leave localhost and numeric addresses to Winsock. clusapi.dll would translate them to a simulated computer.
  const bool is_address = name.find(L':') != name.npos || name.find_first_not_of(L"0123456789.") == name.npos;
  auto host = is_address || matches_any(L"localhost,localhost.*", name) ? std::nullopt : look_up_host(name);
  if (host) apply_hosts_file(name, *host);
  return host;
}

std::optional<ComputerStatus> by_address(const sockaddr* address, int cb) {
  if (!address || cb < int{sizeof(sockaddr_in)} || address->sa_family != AF_INET) return {};
  const auto& bytes = reinterpret_cast<const sockaddr_in*>(address)->sin_addr.S_un.S_un_b;
  std::wstring text;
  for (const int each : {bytes.s_b1, bytes.s_b2, bytes.s_b3, bytes.s_b4})
    text += (text.empty() ? L"" : L".") + std::to_wstring(each);
  auto host = text.starts_with(L"127.0.") ? std::nullopt : look_up_host(text);
  if (host) host->loopback = text;  // report the queried address, not the computer's default loopback address
  return host;
}

hostent* WINAPI host_by_name(const char* name) {
  hostent* entry = nullptr;
  const BOOL is_decided = succeeds([&] {
    if (const auto host = by_name(decode(name))) entry = entry_of(*host);
  });
  return entry || !is_decided ? entry : call_original<&host_by_name>(name);
}

hostent* WINAPI host_by_address(const char* address, int cb, int family) {
  sockaddr_in asked{};
  if (address && cb == sizeof asked.sin_addr && family == AF_INET) {
    asked.sin_family = AF_INET;
    std::memcpy(&asked.sin_addr, address, sizeof asked.sin_addr);
  }
  hostent* entry = nullptr;
  const BOOL is_decided = succeeds([&] {
    if (const auto host = by_address(reinterpret_cast<const sockaddr*>(&asked), sizeof asked)) entry = entry_of(*host);
  });
  return entry || !is_decided ? entry : call_original<&host_by_address>(address, cb, family);
}

}  // namespace clus::preload::resolver

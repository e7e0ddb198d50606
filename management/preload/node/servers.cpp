#include "preload/node/servers.hpp"

// lm.h must come after windows.h.
#include <lm.h>

#include <tuple>

#include "preload/files.hpp"
#include "preload/host_access.hpp"
#include "preload/image.hpp"
#include "preload/report.hpp"

namespace clus::preload::servers {
namespace {

std::wstring netbios_domain_of(const ComputerStatus& computer) {
  if (computer.domain.empty()) return L"WORKGROUP";
  std::wstring name = computer.domain.substr(0, std::min<std::size_t>(computer.domain.find(L'.'), DNLEN));
  const int cch = static_cast<int>(name.size());
  LCMapStringW(LOCALE_INVARIANT, LCMAP_UPPERCASE, computer.domain.data(), cch, name.data(), cch);
  return name;
}

// Calls the real NetWkstaGetInfo or NetServerGetInfo. For a simulated computer, `correct` then overwrites the name and
// version in the result. Only the levels 100 to 102 are corrected; their structures begin with the same members.
template <auto Hook, class Correct>
DWORD corrected_info(const wchar_t* server, DWORD level, void** info, const Correct& correct) {
  return error_of([&] {
    const auto computer = reach_simulated(decode(server), ERROR_BAD_NETPATH);
    const auto version = computer ? Computers().version(computer->name) : std::pair<DWORD, DWORD>();
    if (const DWORD code = call_original<Hook>(computer ? nullptr : server, level, info)) throw Refusal{code};
    if (computer && level >= 100 && level <= 102) correct(*computer, version);
  });
}

}  // namespace

bool goes_to_host(const std::wstring& server, HostServes serves) {
  const bool is_local = is_local_machine(server);
  const auto computer = is_local ? std::nullopt : reach_simulated(server, RPC_S_SERVER_UNAVAILABLE);
  if (!is_local && !computer) return false;
  const bool is_own = is_local || computer->is_own();
  const bool would_change_host =
      serves == HostServes::None && protects_host(L"system", is_local ? Addressed::Locally : Addressed::ByName);
  if (serves == HostServes::All || (is_own && !would_change_host)) return !is_local;
  report(std::wstring(file_name(program_of(GetCurrentProcess()))) +
         L": The accounts, shares and event logs of a simulated computer are not simulated. The call has failed.");
  throw Refusal{is_own ? DWORD{ERROR_ACCESS_DENIED} : DWORD{ERROR_NOT_SUPPORTED}};
}

DWORD WINAPI workstation_info(const wchar_t* server, DWORD level, void** info) {
  return corrected_info<&workstation_info>(server, level, info, [&](const ComputerStatus& computer, auto version) {
    auto& found = *static_cast<WKSTA_INFO_100*>(*info);
    found.wki100_computername = lasting(computer.netbios_name);
    found.wki100_langroup = lasting(netbios_domain_of(computer));
    std::tie(found.wki100_ver_major, found.wki100_ver_minor) = version;
  });
}

DWORD WINAPI server_info(const wchar_t* server, DWORD level, void** info) {
  return corrected_info<&server_info>(server, level, info, [&](const ComputerStatus& computer, auto version) {
    static_cast<SERVER_INFO_100*>(*info)->sv100_name = lasting(computer.netbios_name);
    if (level == 100) return;
    auto& found = *static_cast<SERVER_INFO_101*>(*info);
    std::tie(found.sv101_version_major, found.sv101_version_minor) = version;
    found.sv101_type = SV_TYPE_WORKSTATION | SV_TYPE_SERVER | SV_TYPE_NT | SV_TYPE_SERVER_NT;
  });
}

DWORD WINAPI join_information(const wchar_t* server, wchar_t** name, DWORD* status) {
  std::optional<ComputerStatus> computer;
  if (const DWORD code = error_of([&] { computer = reach_simulated(decode(server), ERROR_BAD_NETPATH); })) return code;
  if (!computer) return call_original<&join_information>(server, name, status);
  if (!name || !status) return ERROR_INVALID_PARAMETER;
  return error_of([&] {
    const std::wstring joined = netbios_domain_of(*computer);
    const auto allocate = find_export<DWORD(WINAPI*)(DWORD, wchar_t**)>(L"netapi32.dll", "NetApiBufferAllocate");
    if (const DWORD code = allocate((DNLEN + 1) * sizeof(wchar_t), name)) throw Refusal{code};
    (*name)[joined.copy(*name, DNLEN)] = 0;
    *status = computer->domain.empty() ? NetSetupWorkgroupName : NetSetupDomainName;
  });
}

}  // namespace clus::preload::servers

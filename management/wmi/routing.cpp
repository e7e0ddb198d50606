#include "wmi/routing.hpp"

#include <winternl.h>

#include "base/text.hpp"
#include "preload/files.hpp"
#include "preload/host_access.hpp"
#include "preload/image.hpp"
#include "preload/report.hpp"

namespace clus::wmi {

bool is_cluster_namespace(const std::string& name_space) {
  const std::size_t start = std::min(name_space.find_first_not_of("\\/ "), name_space.size());
  return cim::is_namespace(name_space.substr(0, name_space.find_first_of("\\/", start + sizeof cim::kRootNamespace)),
                           cim::kNamespace);
}

Computer computer_named(const std::string& host) {
  if (cim::is_local(host))
    return preload::environment_variable(L"CLUSAPI_COMPUTER_NAME").empty() ? Computer::Real : Computer::OwnNode;
  if (is_own_node(host)) return Computer::OwnNode;
  return cim::is_simulated_computer(host) ? Computer::OtherSimulated : Computer::Real;
}

void protect_real_computer(const std::string& host) {
  if (!cim::is_local(host) && computer_named(host) == Computer::Real && preload::refuses_real_computer(wide(host)))
    throw cim::Failure(cim::Code::Failed, "The RPC server is unavailable. " + cim::excerpt(host) + " is not simulated.",
                       RPC_S_SERVER_UNAVAILABLE);
}

bool is_served(const std::string& host, const std::string& name_space) {
  if (is_cluster_namespace(name_space) || computer_named(host) == Computer::OtherSimulated) return true;
  try {
    return cim::is_namespace(name_space, cim::kRootNamespace) && cim::has_namespace({host});
  } catch (const cim::Failure&) {
    return false;
  }
}

cim::Target simulated_target(const std::string& host, const std::string& name_space) {
  if (name_space.empty()) return {host, {}, cim::kComputerNamespace};
  for (const char* each : {cim::kNamespace, cim::kRootNamespace, cim::kComputerNamespace})
    if (cim::is_namespace(name_space, each)) return {host, {}, each};
  throw cim::Failure(cim::Code::InvalidNamespace, "Invalid namespace " + cim::excerpt(name_space) + '.');
}

void protect_host(const std::string& host, const std::string& method) {
  const auto addressed = cim::is_local(host) ? preload::Addressed::Locally : preload::Addressed::ByName;
  if (preload::matches_any(L"Get*,Enum*,Check*,Find*,Is*,Query*,Test*,Interrogate*", wide(method))) return;
  if (!preload::protects_host(L"system", addressed)) return;
  const std::string why = (method.empty() ? "Changing this WMI object" : "The WMI method " + cim::excerpt(method)) +
                          " is not simulated, and would change the host. Allow it with CLUSAPI_ALLOW_ON_HOST=system.";
  preload::report(wide(why));
  throw cim::Failure(cim::Code::AccessDenied, why);
}

bool mentions(const wchar_t* text, const wchar_t* words) noexcept {
  for (const std::size_t length = std::wcslen(words); text != nullptr && *text != 0; ++text)
    if (_wcsnicmp(text, words, length) == 0) return true;
  return false;
}

bool is_own_node(const std::string& host) {
  wchar_t own[256] = L"";
  GetEnvironmentVariableW(L"CLUSAPI_COMPUTER_NAME", own, static_cast<DWORD>(std::size(own)));
  return own[0] != 0 && same_folded(first_label(host), first_label(narrow(own))) &&
         (host.find('.') == host.npos || cim::is_simulated_computer(host));
}

void* system_export(const wchar_t* file, const char* name) {
  // Call LdrLoadDll directly, because our hook would redirect LoadLibrary from the system's DLL back to ours.
  using Load = NTSTATUS(NTAPI*)(void*, void*, UNICODE_STRING*, HMODULE*);
  const auto load = preload::find_export<Load>(L"ntdll.dll", "LdrLoadDll");
  const std::wstring path = preload::folder_of(GetModuleHandleW(L"kernel32.dll")) + file;
  UNICODE_STRING counted{};
  RtlInitUnicodeString(&counted, path.c_str());
  HMODULE module = nullptr;
  if (!preload::is_file(path) || load(nullptr, nullptr, &counted, &module) < 0) return nullptr;
  return reinterpret_cast<void*>(GetProcAddress(module, name));
}

cim::Failure current_failure() try { throw; } catch (const cim::Failure& failure) {
  if (failure.code() == cim::Code::NotSupported)
    preload::report(std::wstring(preload::file_name(preload::program_of(GetCurrentProcess()))) + L": " +
                    wide(failure.what()));
  return failure;
} catch (const std::exception& failure) {
  return {cim::Code::Failed, failure.what()};
}

}  // namespace clus::wmi

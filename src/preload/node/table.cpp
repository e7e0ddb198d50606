#include "preload/node/table.hpp"

#include <algorithm>
#include <set>

#include "preload/image.hpp"
#include "preload/node/hive.hpp"
#include "preload/node/names.hpp"
#include "preload/node/power.hpp"
#include "preload/node/service_list.hpp"
#include "preload/report.hpp"

namespace clus::preload {
namespace {

// The DLL that exports a function, and the one to which its API set leads.
struct Exporter {
  const wchar_t *classic, *of_api_set;
  std::atomic<bool> is_resolved{false};
};
Exporter kernel32{L"kernel32.dll", L"kernelbase.dll"}, services{L"advapi32.dll", L"sechost.dll"},
    advapi32{L"advapi32.dll", L"kernelbase.dll"}, winsock{L"ws2_32.dll", L"ws2_32.dll"},
    ip_helper{L"iphlpapi.dll", L"iphlpapi.dll"}, user32{L"user32.dll", L"user32.dll"},
    ntdll{L"ntdll.dll", L"ntdll.dll"};

struct NodeHook {
  const Exporter& exporter;
  const char* function;
  void* replacement;
  std::atomic<void*>& original;
  bool is_guard = false;
  std::atomic<void*> of_api_set{nullptr};
};

template <auto Hook>
NodeHook row(const Exporter& exporter, const char* function) {
  return {exporter, function, reinterpret_cast<void*>(Hook), original_address<Hook>};
}

// A hook that protects the host, and so also applies to a process that is not a node.
template <auto Hook>
NodeHook guard(const Exporter& exporter, const char* function) {
  return {exporter, function, reinterpret_cast<void*>(Hook), original_address<Hook>, true};
}

void* WINAPI find_function(HMODULE module, const char* name);

// The functions of ntdll.dll are hooked in kernelbase.dll. All others are hooked in the program and its own DLLs, so
// Windows itself keeps the real name and services.
NodeHook node_hooks[] = {
    guard<&find_function>(kernel32, "GetProcAddress"),

    row<&names::computer_name<char>>(kernel32, "GetComputerNameA"),
    row<&names::computer_name<wchar_t>>(kernel32, "GetComputerNameW"),
    row<&names::computer_name_ex<char>>(kernel32, "GetComputerNameExA"),
    row<&names::computer_name_ex<wchar_t>>(kernel32, "GetComputerNameExW"),
    row<&names::host_name<char>>(winsock, "gethostname"),
    row<&names::host_name<wchar_t>>(winsock, "GetHostNameW"),
    row<names::kHostByName>(winsock, "gethostbyname"),
    row<names::kAddressInfo<char>>(winsock, "getaddrinfo"),
    row<names::kAddressInfo<wchar_t>>(winsock, "GetAddrInfoW"),
    row<names::kAddressInfoEx>(winsock, "GetAddrInfoExW"),
    row<&names::network_parameters>(ip_helper, "GetNetworkParams"),

    row<&service::open_manager<char>>(services, "OpenSCManagerA"),
    row<&service::open_manager<wchar_t>>(services, "OpenSCManagerW"),
    row<&service::open<char>>(services, "OpenServiceA"),
    row<&service::open<wchar_t>>(services, "OpenServiceW"),
    row<&service::close>(services, "CloseServiceHandle"),
    row<&service::query_status>(services, "QueryServiceStatus"),
    row<&service::query_status_ex>(services, "QueryServiceStatusEx"),
    row<&service::query_config<char>>(services, "QueryServiceConfigA"),
    row<&service::query_config<wchar_t>>(services, "QueryServiceConfigW"),
    row<&service::query_setting<char>>(services, "QueryServiceConfig2A"),
    row<&service::query_setting<wchar_t>>(services, "QueryServiceConfig2W"),
    row<&service::start<char>>(services, "StartServiceA"),
    row<&service::start<wchar_t>>(services, "StartServiceW"),
    row<&service::control>(services, "ControlService"),
    row<&service::control_ex<char>>(services, "ControlServiceExA"),
    row<&service::control_ex<wchar_t>>(services, "ControlServiceExW"),
    row<&service::list<char>>(services, "EnumServicesStatusA"),
    row<&service::list<wchar_t>>(services, "EnumServicesStatusW"),
    row<&service::list_ex<char>>(services, "EnumServicesStatusExA"),
    row<&service::list_ex<wchar_t>>(services, "EnumServicesStatusExW"),
    row<&service::list_dependents<char>>(services, "EnumDependentServicesA"),
    row<&service::list_dependents<wchar_t>>(services, "EnumDependentServicesW"),
    row<&service::translate_name<char, false>>(services, "GetServiceDisplayNameA"),
    row<&service::translate_name<wchar_t, false>>(services, "GetServiceDisplayNameW"),
    row<&service::translate_name<char, true>>(services, "GetServiceKeyNameA"),
    row<&service::translate_name<wchar_t, true>>(services, "GetServiceKeyNameW"),

    guard<&power::system_shutdown<char>>(services, "InitiateSystemShutdownA"),
    guard<&power::system_shutdown<wchar_t>>(services, "InitiateSystemShutdownW"),
    guard<&power::system_shutdown_ex<char>>(services, "InitiateSystemShutdownExA"),
    guard<&power::system_shutdown_ex<wchar_t>>(services, "InitiateSystemShutdownExW"),
    guard<&power::initiate<char>>(services, "InitiateShutdownA"),
    guard<&power::initiate<wchar_t>>(services, "InitiateShutdownW"),
    guard<&power::exit_windows>(user32, "ExitWindowsEx"),
    guard<&power::adjust_privileges>(advapi32, "AdjustTokenPrivileges"),

    row<&hive::connect<char>>(advapi32, "RegConnectRegistryA"),
    row<&hive::connect<wchar_t>>(advapi32, "RegConnectRegistryW"),
    row<hive::kSave<char>>(advapi32, "RegSaveKeyA"),
    row<hive::kSave<wchar_t>>(advapi32, "RegSaveKeyW"),
    row<hive::kSave<char, DWORD>>(advapi32, "RegSaveKeyExA"),
    row<hive::kSave<wchar_t, DWORD>>(advapi32, "RegSaveKeyExW"),
    row<&hive::open>(ntdll, "NtOpenKey"),
    row<&hive::open_ex>(ntdll, "NtOpenKeyEx"),
    row<&hive::create>(ntdll, "NtCreateKey"),
    row<&hive::close>(ntdll, "NtClose"),
    row<&hive::query>(ntdll, "NtQueryKey"),
    row<&hive::list_subkey>(ntdll, "NtEnumerateKey"),
    row<&hive::query_value>(ntdll, "NtQueryValueKey"),
    row<&hive::list_value>(ntdll, "NtEnumerateValueKey"),
};

// Looks up the functions of the DLLs that have been loaded since the last call. These DLLs then stay.
void resolve_originals() {
  for (Exporter* each : {&kernel32, &services, &advapi32, &winsock, &ip_helper, &user32, &ntdll}) {
    HMODULE module = nullptr;
    if (each->is_resolved || !GetModuleHandleExW(GET_MODULE_HANDLE_EX_FLAG_PIN, each->classic, &module)) continue;
    for (NodeHook& hook : node_hooks) {
      if (&hook.exporter != each) continue;
      hook.original = find_export<void*>(each->classic, hook.function);
      if (hook.original) hook.of_api_set = find_export<void*>(each->of_api_set, hook.function);
    }
    each->is_resolved = true;
  }
}

// Comparing addresses also finds a function that is imported by its ordinal or through a forwarder.
void* hook_or_same(void* function) {
  for (const NodeHook& hook : node_hooks)
    if (function && &hook.exporter != &ntdll && (function == hook.original || function == hook.of_api_set))
      return hook.is_guard || !own_name().empty() ? hook.replacement : function;
  return function;
}

void* WINAPI find_function(HMODULE module, const char* name) {
  return hook_or_same(call_original<&find_function>(module, name));
}

// The library locks its state folder with the real name of the computer.
bool keeps_originals(HMODULE module) {
  if (module == GetModuleHandleW(nullptr)) return false;
  return module == GetModuleHandleW(kClusapi.file) || module == GetModuleHandleW(kHooks.file) ||
         is_in_system_folder(folder_of(module));
}

void hook_with_dependencies(HMODULE module, std::set<HMODULE>& seen) {
  if (!module || !seen.insert(module).second || keeps_originals(module)) return;
  for (const BoundImport& dll : bound_imports(module)) {
    for (void** slot = dll.slots; *slot; ++slot)
      if (void* const hook = hook_or_same(*slot); hook != *slot) set_import_slot(slot, hook);
    hook_with_dependencies(GetModuleHandleA(dll.name), seen);
  }
}

// With only some of these hooks, a simulated key would be taken for a key of the system.
bool hook_registry() {
  std::vector<std::pair<void**, NodeHook*>> slots;
  for (NodeHook& hook : node_hooks)
    if (&hook.exporter == &ntdll)
      slots.emplace_back(import_slot(GetModuleHandleW(L"kernelbase.dll"), hook.function), &hook);
  if (std::ranges::any_of(slots, [](const auto& each) { return !each.first; })) return false;
  return std::ranges::all_of(slots, [](const auto& each) {
    each.second->original = *each.first;
    return set_import_slot(each.first, each.second->replacement);
  });
}

// Each C runtime has its own copy of the environment. LoadLibraryW initializes one that is only mapped so far.
void set_name_variable() {
  const std::wstring name = own_netbios_name();
  if (environment_variable(L"COMPUTERNAME") == name) return;
  SetEnvironmentVariableW(L"COMPUTERNAME", name.c_str());
  for (const wchar_t* runtime : {L"msvcrt.dll", L"ucrtbase.dll"}) {
    const auto put = find_export<int (*)(const wchar_t*, const wchar_t*)>(runtime, "_wputenv_s");
    if (put && LoadLibraryW(runtime)) put(L"COMPUTERNAME", name.c_str());
  }
}

}  // namespace

void become_node() {
  const bool is_node = !own_name().empty();
  if (is_node) set_name_variable();
  hook_node_module(GetModuleHandleW(nullptr));
  if (!power::drop_privilege())
    report(program_of(GetCurrentProcess()) + L" keeps the privilege to shut down the real computer.");
  if (is_node && !hook_registry())
    report(program_of(GetCurrentProcess()) + L" does not see HKLM\\Cluster: its registry calls cannot be intercepted.");
}

void hook_node_module(HMODULE module) {
  resolve_originals();
  std::set<HMODULE> seen;
  hook_with_dependencies(module, seen);
}

}  // namespace clus::preload

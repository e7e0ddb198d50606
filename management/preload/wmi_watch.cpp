#include "preload/wmi_watch.hpp"

#include <wbemcli.h>

#include <algorithm>

#include "../wmi/mi/abi.hpp"
#include "preload/image.hpp"
#include "preload/node/hook.hpp"
#include "preload/report.hpp"
#include "preload/wmi.hpp"

namespace clus::preload {
namespace {

bool names_cluster_namespace(std::wstring path) {
  constexpr std::wstring_view kWanted = L"\\root\\MSCluster\\";
  std::ranges::replace(path, L'/', L'\\');
  path = L'\\' + path + L'\\';
  for (std::size_t at = 0; at < path.size(); ++at)
    if (same_path(std::wstring_view(path).substr(at, kWanted.size()), kWanted)) return true;
  return false;
}

void warn_if_of_cluster(const wchar_t* path) {
  static std::atomic<bool> has_warned{false};
  error_of([&] {
    if (names_cluster_namespace(decode(path)) && !has_warned.exchange(true))
      report(std::wstring(file_name(program_of(GetCurrentProcess()))) +
             L" uses the root\\MSCluster of Windows, not that of the simulated cluster. Add --wmi to \"clusctl run\", "
             L"or set CLUSAPI_WMI=1.");
  });
}

template <auto Hook>
void watch_slot(const void* entry) {
  void** const slot = static_cast<void**>(const_cast<void*>(entry));
  if (!*slot || *slot == reinterpret_cast<void*>(Hook)) return;
  original_address<Hook> = *slot;
  set_import_slot(slot, reinterpret_cast<void*>(Hook));
}

namespace mi = wmi::mi;

template <class Entry>
struct WatchedOperation;

template <class... Rest>
struct WatchedOperation<mi::Function<mi::Session*, mi::Number, mi::Options*, mi::Text, Rest...>> {
  static mi::Number __stdcall hook(mi::Session* session, mi::Number flags, mi::Options* options, mi::Text name_space,
                                   Rest... rest) {
    warn_if_of_cluster(name_space);
    return call_original<&hook>(session, flags, options, name_space, rest...);
  }
};

// Hooks the given entries of the MI session's function table, to warn of requests to root\MSCluster. The entries must
// have different signatures, because each signature has only one hook.
template <class... Entries>
void watch_operations(const Entries&... entries) {
  (watch_slot<&WatchedOperation<Entries>::hook>(&entries), ...);
}

HRESULT WINAPI connect_server(IWbemLocator* locator, BSTR path, BSTR user, BSTR password, BSTR locale, LONG flags,
                              BSTR authority, IWbemContext* context, IWbemServices** services) {
  warn_if_of_cluster(path);
  return call_original<&connect_server>(locator, path, user, password, locale, flags, authority, context, services);
}

IWbemLocator* create_locator(HMODULE module) {
  const auto get_class =
      reinterpret_cast<LPFNGETCLASSOBJECT>(reinterpret_cast<void (*)()>(GetProcAddress(module, "DllGetClassObject")));
  IClassFactory* factory = nullptr;
  if (!get_class || FAILED(get_class(__uuidof(WbemLocator), IID_PPV_ARGS(&factory)))) return nullptr;
  IWbemLocator* locator = nullptr;
  factory->CreateInstance(nullptr, IID_PPV_ARGS(&locator));
  factory->Release();
  return locator;
}

}  // namespace

void watch_system_mi() {
  const auto* const tables = static_cast<const mi::ClientFT_V1* const*>(find_export<void*>(kMi.file, "mi_clientFT_V1"));
  const mi::SessionFT* const table = tables && !wants_wmi() ? (*tables)->session_ft : nullptr;
  if (table)
    watch_operations(table->get_instance, table->invoke, table->enumerate_instances, table->query_instances,
                     table->subscribe, table->get_class);
}

void watch_system_wmi(std::wstring_view name, HMODULE module) {
  watch_system_mi();
  if (!same_path(file_name(name), L"wbemprox.dll") || wants_wmi()) return;
  IWbemLocator* const locator = create_locator(module);
  if (!locator) return;
  constexpr int kMethodsOfUnknown = 3;
  // Hook ConnectServer, the first method after IUnknown's. Do so at every load, because COM may reload the DLL.
  watch_slot<&connect_server>(*reinterpret_cast<void***>(locator) + kMethodsOfUnknown);
  locator->Release();
}

}  // namespace clus::preload

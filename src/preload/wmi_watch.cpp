#include "preload/wmi_watch.hpp"

#include <wbemcli.h>

#include <algorithm>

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

HRESULT WINAPI connect_server(IWbemLocator* locator, BSTR path, BSTR user, BSTR password, BSTR locale, LONG flags,
                              BSTR authority, IWbemContext* context, IWbemServices** services) {
  static std::atomic<bool> has_warned{false};
  error_of([&] {
    if (names_cluster_namespace(decode(path)) && !has_warned.exchange(true))
      report(std::wstring(file_name(program_of(GetCurrentProcess()))) +
             L" uses the root\\MSCluster of Windows, not that of the simulated cluster. Add --wmi to \"clusctl run\", "
             L"or set CLUSAPI_WMI=1.");
  });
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

// COM may unload the module and load it again, so the slot is examined each time.
void watch_system_wmi(std::wstring_view name, HMODULE module) {
  if (!same_path(file_name(name), L"wbemprox.dll") || wants_wmi()) return;
  IWbemLocator* const locator = create_locator(module);
  if (!locator) return;
  constexpr int kMethodsOfUnknown = 3;
  void** const slot = *reinterpret_cast<void***>(locator) + kMethodsOfUnknown;
  if (void* const found = *slot, * const hook = reinterpret_cast<void*>(&connect_server); found != hook) {
    original_address<& connect_server> = found;
    set_import_slot(slot, hook);
  }
  locator->Release();
}

}  // namespace clus::preload

#include "preload/wmi.hpp"

#include "preload/report.hpp"

namespace clus::preload {
namespace {

constexpr wchar_t kWmiEngine[] = L"clusapi-cim.dll";

}  // namespace

bool wants_wmi() {
  wchar_t setting[2] = L"";
  GetEnvironmentVariableW(L"CLUSAPI_WMI", setting, 2);
  if (setting[0] == L'0') return false;
  return setting[0] == L'1' || GetProcAddress(GetModuleHandleW(L"ntdll.dll"), "wine_get_version") != nullptr;
}

bool serves_wmi(const std::wstring& folder) {
  return wants_wmi() && is_file(folder + kWmiEngine) && is_file(folder + kMi.file);
}

std::wstring wmi_replacement_for(std::wstring_view name, HMODULE hooks) {
  const std::wstring_view file = file_name(name);
  // Redirect mi.dll even without a path: once both ours and the system's are loaded, the loader could pick either.
  const bool is_mi = (same_path(file, L"mi.dll") || same_path(file, L"mi")) &&
                     (file == name || is_in_system_folder(std::wstring(name)));
  const bool is_com = same_path(file, L"wbemprox.dll") || same_path(file, L"wbemdisp.dll") ||
                      (same_path(file, L"wminet_utils.dll") && !is_file(std::wstring(name)));
  if ((!is_mi && !is_com) || !wants_wmi()) return {};
  const std::wstring folder = folder_of(hooks);
  if (serves_wmi(folder)) return folder + (is_mi ? kMi.file : kWmiEngine);
  report(L"Programs use the root\\MSCluster of Windows. Copy mi.dll and clusapi-cim.dll from the zip archive to " +
         folder);
  return {};
}

}  // namespace clus::preload

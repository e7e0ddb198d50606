#include "preload/wmi.hpp"

namespace clus::preload {

std::wstring wmi_replacement_for(std::wstring_view name, HMODULE hooks) {
  const std::wstring_view file = file_name(name);
  // Redirect mi.dll even without a path: once both ours and the system's are loaded, the loader could pick either.
  const bool is_mi = (same_path(file, L"mi.dll") || same_path(file, L"mi")) &&
                     (file == name || is_in_system_folder(std::wstring(name)));
  const bool is_com = same_path(file, L"wbemprox.dll") || same_path(file, L"wbemdisp.dll") ||
                      (same_path(file, L"wminet_utils.dll") && !is_file(std::wstring(name)));
  return is_mi || is_com ? folder_of(hooks) + (is_mi ? kMi.file : kWmiEngine) : std::wstring();
}

}  // namespace clus::preload

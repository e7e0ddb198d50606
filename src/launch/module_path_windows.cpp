#include <windows.h>

#include <sstream>
#include <utility>

#include "base/text.hpp"
#include "config/caller.hpp"
#include "launch/children.hpp"
#include "launch/module_path.hpp"
#include "launch/paths.hpp"

namespace clus::launch {
namespace {

// Returns a registry string with its environment variables expanded, or an empty string if the value is missing.
std::string text_in_registry(HKEY hive, const wchar_t* key, const wchar_t* name) {
  constexpr DWORD kLongestVariable = 32'768;
  std::u16string text(kLongestVariable, u'\0');
  DWORD cb = kLongestVariable * sizeof(char16_t);
  if (RegGetValueW(hive, key, name, RRF_RT_REG_SZ, nullptr, text.data(), &cb) != ERROR_SUCCESS) return {};
  return to_utf8(text.c_str()).value_or("");
}

// Returns the module path that Windows PowerShell would use. PowerShell joins the user's and the machine's folders only
// if PSModulePath is unset or equals the registry value, so code that changes the variable must join them itself. See
// GetModulePath in open-source PowerShell.
std::string module_path_of_windows_powershell() {
  constexpr wchar_t kVariable[] = L"PSModulePath";
  const std::string inherited = config::variable_called("PSModulePath");
  const std::string of_machine = text_in_registry(
      HKEY_LOCAL_MACHINE, LR"(SYSTEM\CurrentControlSet\Control\Session Manager\Environment)", kVariable);
  std::string of_user = text_in_registry(HKEY_CURRENT_USER, L"Environment", kVariable);
  if (!inherited.empty() && !same_folded(inherited, of_user.empty() ? of_machine : of_user)) return inherited;
  if (of_user.empty()) {
    of_user = text_in_registry(
        HKEY_CURRENT_USER, LR"(Software\Microsoft\Windows\CurrentVersion\Explorer\User Shell Folders)", L"Personal");
    if (of_user.empty()) of_user = config::variable_called("USERPROFILE") + R"(\Documents)";
    of_user += R"(\WindowsPowerShell\Modules)";
  }
  return of_user + kListSeparator + of_machine;
}

}  // namespace

std::string module_path_with(const std::string& hook) {
  std::filesystem::path module = path_from(hook).parent_path();
  if (module.filename() != "FailoverClusters") module = module.parent_path();  // skip a version subfolder
  if (module.filename() != "FailoverClusters") return {};
  const std::u8string parent = module.parent_path().u8string();
  std::string ours = kListSeparator + std::string(parent.begin(), parent.end()), path;
  std::istringstream before(module_path_of_windows_powershell());
  for (std::string each; std::getline(before, each, kListSeparator);) {
    if (fold_case(each).find(fold_case(R"(\WindowsPowerShell\v1.0)")) != std::string::npos)
      path += std::exchange(ours, {});
    path += kListSeparator + each;
  }
  return (path + ours).substr(1);
}

}  // namespace clus::launch

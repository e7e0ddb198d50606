#include "launch/powershell_hook.hpp"

#include <sstream>
#include <utility>

#include "base/full_path.hpp"
#include "config/caller.hpp"
#include "launch/paths.hpp"

namespace clus::launch {
namespace {

constexpr char kHookFile[] = "FailoverClusters.Startup.dll";

bool is_hook_set() { return config::variable_called("DOTNET_STARTUP_HOOKS").find(kHookFile) != std::string::npos; }

// Returns the full path of a file, or an empty path if the file does not exist.
std::filesystem::path real_path_of(const std::filesystem::path& file) {
#if defined(_WIN32)
  const std::u8string text = file.u8string();
  const auto whole = full_path({text.begin(), text.end()});
  return path_from(whole && kind_of_file(*whole) == FileKind::File ? *whole : "");
#else
  std::error_code missing;
  return canonical(file, missing);
#endif
}

// Returns the module folders that PowerShell adds to PSModulePath at startup. Source: Microsoft, "about_PSModulePath".
std::vector<std::filesystem::path> default_module_folders() {
  std::vector<std::filesystem::path> folders;
  const auto add = [&](const char* variable, const char* below) {
    const std::string base = config::variable_called(variable);
    if (!base.empty()) folders.push_back(path_from(base) / below);
    return !base.empty();
  };
#if defined(_WIN32)
  add("USERPROFILE", "Documents/PowerShell/Modules");
  add("ProgramFiles", "PowerShell/Modules");
#else
  if (!add("XDG_DATA_HOME", "powershell/Modules")) add("HOME", ".local/share/powershell/Modules");
  folders.emplace_back("/usr/local/share/powershell/Modules");
#endif
  return folders;
}

// Returns the PowerShell module's subfolder with the highest version number that contains our startup hook DLL, or else
// the folder `module` itself.
std::filesystem::path newest_version_in(const std::filesystem::path& module) {
  std::pair<std::vector<unsigned>, std::filesystem::path> newest{{}, module};
  std::error_code error;
  for (const auto& each : std::filesystem::directory_iterator(module, error)) {
    const std::u8string name = each.path().filename().u8string();
    if (name.find_first_not_of(u8"0123456789.") != name.npos || name.find(u8'.') == name.npos) continue;
    std::istringstream text(std::string(name.begin(), name.end()));
    std::vector<unsigned> version;
    for (unsigned part = 0; text >> part; text.ignore()) version.push_back(part);
    if (version > newest.first && exists(each.path() / kHookFile, error)) newest = {version, each.path()};
  }
  return newest.second;
}

}  // namespace

std::string missing_powershell_hook(const Installation& installation) {
  if (is_hook_set()) return {};

  // Look for the PowerShell module in clusctl's own folder first. Look in the parent folder only if clusctl is in an
  // installation's bin folder, because other users may be able to write to any other parent.
  const std::filesystem::path own = real_path_of(path_from(installation.clusctl)).parent_path();
  std::vector<std::filesystem::path> folders;
  if (!own.empty()) folders.push_back(own);
  if (own.filename() == "bin") {
    const std::filesystem::path prefix = own.parent_path();
    folders.push_back(prefix / CLUS_POWERSHELL_FOLDER / "FailoverClusters");
    if (prefix.filename() == "x64" || prefix.filename() == "x86")  // the .zip shares one module between x64 and x86
      folders.push_back(prefix.parent_path() / CLUS_POWERSHELL_FOLDER / "FailoverClusters");
  }
  std::istringstream module_path(config::variable_called("PSModulePath"));
  for (std::string each; std::getline(module_path, each, kListSeparator);)
    if (!each.empty()) folders.push_back(path_from(each) / "FailoverClusters");
  for (const std::filesystem::path& each : default_module_folders()) folders.push_back(each / "FailoverClusters");

  for (const std::filesystem::path& folder : folders) {
    const std::u8string file = real_path_of((folder == own ? own : newest_version_in(folder)) / kHookFile).u8string();
    if (!file.empty() && file.find(kListSeparator) == std::u8string::npos) return {file.begin(), file.end()};
  }
  return {};
}

bool has_powershell_hook(const Installation& installation) {
  return is_hook_set() || !missing_powershell_hook(installation).empty();
}

}  // namespace clus::launch

#include "launch/powershell_hook.hpp"

#include <sstream>

#include "config/caller.hpp"
#include "launch/paths.hpp"

namespace clus::launch {

std::string missing_powershell_hook(const Installation& installation) {
  constexpr char kFile[] = "FailoverClusters.Startup.dll";
  if (config::variable_called("DOTNET_STARTUP_HOOKS").find(kFile) != std::string::npos) return {};

  // clusctl is in the module itself, or in an installation. Elsewhere, its parent folder may be anybody's.
  std::error_code error;
  const std::filesystem::path own = canonical(path_from(installation.clusctl), error).parent_path();
  std::vector<std::filesystem::path> folders;
  if (!error) folders.push_back(own);
  if (own.filename() == "bin") folders.push_back(own.parent_path() / CLUS_POWERSHELL_FOLDER / "FailoverClusters");
  std::istringstream module_path(config::variable_called("PSModulePath"));
  for (std::string each; std::getline(module_path, each, kListSeparator);)
    if (!each.empty()) folders.push_back(path_from(each) / "FailoverClusters");

  for (const std::filesystem::path& folder : folders) {
    const std::u8string file = canonical(folder / kFile, error).u8string();
    if (!error && file.find(kListSeparator) == std::u8string::npos) return {file.begin(), file.end()};
  }
  return {};
}

}  // namespace clus::launch

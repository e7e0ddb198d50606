#include "powershell_hook.hpp"

#include <filesystem>
#include <sstream>

#include "base/own_folders.hpp"
#include "caller.hpp"
#include "config/caller.hpp"
#include "process.hpp"

namespace clusctl {

void hook_powershell() {
  constexpr char kSeparator = std::filesystem::path::preferred_separator == '/' ? ':' : ';';
  constexpr char kHooks[] = "DOTNET_STARTUP_HOOKS", kFile[] = "FailoverClusters.Startup.dll";
  std::string hooks = clus::config::variable_called(kHooks);
  if (hooks.find(kFile) != std::string::npos) return;

  // clusctl is in the module itself, or in an installation. Elsewhere, its parent folder may be anybody's.
  const std::string own = clus::program_folder();
  std::vector<std::string> folders{own};
  if (system_path(own).parent_path().filename() == "bin")
    folders.push_back(own + "../" CLUS_POWERSHELL_FOLDER "/FailoverClusters/");
  std::istringstream module_path(clus::config::variable_called("PSModulePath"));
  for (std::string each; std::getline(module_path, each, kSeparator);)
    if (!each.empty()) folders.push_back(each + "/FailoverClusters/");

  for (const std::string& folder : folders) {
    std::error_code error;
    const std::u8string file = std::filesystem::canonical(system_path(folder + kFile), error).u8string();
    if (error || file.find(kSeparator) != std::u8string::npos) continue;
    if (!hooks.empty()) hooks += kSeparator;
    return put_variable(kHooks, hooks.append(file.begin(), file.end()));
  }
}

}  // namespace clusctl

#include "launch/children.hpp"

#include "config/caller.hpp"
#include "launch/module_path.hpp"
#include "launch/paths.hpp"
#include "launch/powershell_hook.hpp"

#if defined(_WIN32)
#include <windows.h>

#include "base/text.hpp"
#include "base/windows_path.hpp"
#else
#include <unistd.h>

#include <cstdlib>
#include <sstream>

#include "launch/libraries_posix.hpp"
#endif

namespace clus::launch {

void ChildSetup::prepend(const std::string& name, const std::string& entry) {
  const std::string before = config::variable_called(name);
  if ((kListSeparator + before + kListSeparator).find(kListSeparator + entry + kListSeparator) != std::string::npos)
    return;
  variables[name] = before.empty() ? entry : entry + kListSeparator + before;
}

ChildSetup prepare_children(const Installation& installation, [[maybe_unused]] const std::string& link_folder) {
  ChildSetup setup;
  const std::string hook = missing_powershell_hook(installation);
  if (!hook.empty()) setup.prepend("DOTNET_STARTUP_HOOKS", hook);
#if defined(_WIN32)
  setup.variables["CLUSCTL_PROGRAM"] = installation.clusctl;
  if (const std::string path = module_path_with(hook); !path.empty()) setup.variables["PSModulePath"] = path;
#else
  offer_libraries(installation, link_folder, setup);
#endif
  return setup;
}

Variables computer_variables([[maybe_unused]] const std::string& name, const std::string& netbios_name,
                             const std::string& domain) {
  Variables variables{{"COMPUTERNAME", netbios_name}, {"USERDNSDOMAIN", domain}};
#if !defined(_WIN32)
  variables["HOSTNAME"] = name;
#endif
  return variables;
}

#if defined(_WIN32)

std::string locate_program(const std::string& name) {
  std::u16string path(UNICODE_STRING_MAX_CHARS, 0);
  path.resize(SearchPathW(nullptr, to_wide(name).c_str(), L".exe", static_cast<DWORD>(path.size()),
                          reinterpret_cast<wchar_t*>(path.data()), nullptr));
  return to_utf8(path).value_or("");
}

#else

std::string locate_program(const std::string& name) {
  const char* const path = name.find('/') == std::string::npos ? secure_getenv("PATH") : "";
  std::istringstream folders((path ? path : "/bin:/usr/bin") + std::string(":"));  // as execvp() searches
  for (std::string folder; std::getline(folders, folder, ':');) {
    std::error_code ignored;
    const auto file = absolute(std::filesystem::path(folder) / name, ignored);
    if (is_regular_file(file, ignored) && access(file.c_str(), X_OK) == 0) return file;
  }
  return {};
}

#endif

}  // namespace clus::launch

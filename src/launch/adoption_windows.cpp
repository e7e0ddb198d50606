#include <windows.h>

#include "base/windows_path.hpp"
#include "launch/adoption.hpp"

namespace clus::launch {
namespace {

// Loads clusapi_preload.dll in the mode in which it only injects itself into child processes. An environment variable
// selects that mode; its value is this process's ID, so that children ignore it.
HMODULE load_hooks_for_children(const std::string& file) {
  constexpr wchar_t kVariable[] = L"CLUSCTL_FIXTURE_PROCESS";
  SetEnvironmentVariableW(kVariable, std::to_wstring(GetCurrentProcessId()).c_str());
  const HMODULE hooks = LoadLibraryW(to_wide(file).c_str());
  SetEnvironmentVariableW(kVariable, nullptr);
  return hooks;
}

}  // namespace

Adoption::Adoption(const Installation& installation) : setup_(prepare_children(installation, {})) {
  const std::string file = "clusapi_preload.dll";
  const std::string of_clusctl = installation.clusctl.substr(0, installation.clusctl.find_last_of("\\/") + 1);
  HMODULE hooks = GetModuleHandleA(file.c_str());
  if (!hooks) hooks = load_hooks_for_children(installation.library_folder + file);
  // Fall back to clusctl's folder, because a build may copy only clusapi.dll to its tests.
  if (!hooks) hooks = load_hooks_for_children(of_clusctl + file);
  const FARPROC found = hooks ? GetProcAddress(hooks, "ClusapiAdoptChildren") : nullptr;
  adopt_ = reinterpret_cast<decltype(adopt_)>(reinterpret_cast<void (*)()>(found));
  if (adopt_)
    adopt_(TRUE);
  else
    setup_.obstacle = installation.library_folder + file + " is missing, or cannot be loaded";
}

Adoption::~Adoption() {
  if (adopt_) adopt_(FALSE);
}

}  // namespace clus::launch

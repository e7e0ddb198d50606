// The exported functions for strings, paths and environment blocks.
#include "resutils/os/host.hpp"
#include "resutils/path.hpp"

using namespace clus;
using namespace clus::resutils;

PWSTR WINAPI ResUtilDupString(LPCWSTR pszInString) {
  return guard_value<PWSTR>(nullptr, [&]() -> Result<PWSTR> {
    if (!pszInString) return Error::InvalidParameter;
    return text_copy(pszInString);
  });
}

LPWSTR WINAPI ResUtilExpandEnvironmentStrings(LPCWSTR pszSrc) {
  return guard_value<LPWSTR>(nullptr, [&]() -> Result<LPWSTR> {
    const auto expanded = pszSrc ? os::expand_variables(pszSrc) : Error::InvalidParameter;
    if (!expanded) return expanded.error();
    return text_copy(*expanded);
  });
}

BOOL WINAPI ResUtilIsPathValid(LPCWSTR pszPath) { return pszPath && is_valid_path(pszPath); }

DWORD WINAPI ResUtilCreateDirectoryTree(LPCWSTR pszPath) {
  return guard([&]() -> Status {
    if (!pszPath) return Error::InvalidParameter;
    const Text path = pszPath;
    if (path.empty()) return Error::PathNotFound;
    if (const Status made = os::make_folder(path); made.error() != Error::PathNotFound) return made;
    for (std::size_t end = root_size(path) + 1; end < path.size(); ++end) {
      if (!is_separator(path[end])) continue;
      if (const Status made = os::make_folder(path.substr(0, end)); !made) return made;
    }
    return os::make_folder(path);
  });
}

LPVOID WINAPI ResUtilGetEnvironmentWithNetName(HRESOURCE hResource) {
  return guard_value<LPVOID>(nullptr, [&]() -> Result<LPVOID> {
    const auto environment = with_network_name(os::own_environment(), hResource);
    if (!environment) return environment.error();
    return local_copy(block_of(*environment)).release();
  });
}

DWORD WINAPI ResUtilFreeEnvironment(LPVOID lpEnvironment) {
  LocalFree(lpEnvironment);
  return ERROR_SUCCESS;
}

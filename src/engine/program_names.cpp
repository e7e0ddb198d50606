#include "engine/program_names.hpp"

#include "base/text.hpp"

#if defined(_WIN32)
#include <windows.h>
#else
#include <unistd.h>

#include <cerrno>
#include <climits>
#endif

namespace clus::engine {

#if defined(_WIN32)

std::vector<std::string> program_names() {
  std::wstring path(32'768, L'\0');  // the maximum path length on Windows
  const DWORD length = GetModuleFileNameW(nullptr, path.data(), static_cast<DWORD>(path.size()));
  const std::string file = to_utf8({reinterpret_cast<const char16_t*>(path.data()), length}).value_or("");
  return {file.substr(file.find_last_of("\\/") + 1)};
}

#else

std::vector<std::string> program_names() {
  std::string file(PATH_MAX, '\0');
  const ssize_t length = readlink("/proc/self/exe", file.data(), file.size());
  file.resize(length > 0 ? static_cast<std::size_t>(length) : 0);
  return {file.substr(file.rfind('/') + 1), program_invocation_short_name};
}

#endif

}  // namespace clus::engine

#include "base/own_folders.hpp"

#if defined(_WIN32)
#include <windows.h>

#include "base/text.hpp"
#else
#include <dlfcn.h>
#include <unistd.h>

#include <climits>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <memory>
#endif

namespace clus {
namespace {

constexpr char kInThisModule = 0;

#if defined(_WIN32)

std::string folder_of_module(HMODULE module) {
  std::u16string path(32'768, 0);
  path.resize(GetModuleFileNameW(module, reinterpret_cast<wchar_t*>(path.data()), static_cast<DWORD>(path.size())));
  if (path.starts_with(u"UNC\\")) path.replace(0, 3, u"\\");  // Wine 8 spells a share UNC\server\share
  return to_utf8(path.erase(path.find_last_of(u"\\/") + 1)).value_or("");
}

#else

std::string folder_of_file(std::string path) { return path.erase(path.rfind('/') + 1); }

// Returns the path of the file that is mapped at address `start`, or an empty string if none is found.
std::string mapped_file(const void* start) {
  const auto close = [](std::FILE* file) { (void)std::fclose(file); };
  const std::unique_ptr<std::FILE, decltype(close)> maps(std::fopen("/proc/self/maps", "re"), close);
  std::string line(std::size_t{2} * PATH_MAX, '\0');
  while (maps && std::fgets(line.data(), static_cast<int>(line.size()), maps.get())) {
    const char* const path = std::strchr(line.c_str(), '/');
    if (path && std::strtoull(line.c_str(), nullptr, 16) == reinterpret_cast<std::uintptr_t>(start)) return path;
  }
  return "";
}

#endif

}  // namespace

#if defined(_WIN32)

std::string program_folder() { return folder_of_module(nullptr); }

std::string library_folder() {
  HMODULE own = nullptr;
  GetModuleHandleExW(GET_MODULE_HANDLE_EX_FLAG_FROM_ADDRESS | GET_MODULE_HANDLE_EX_FLAG_UNCHANGED_REFCOUNT,
                     reinterpret_cast<LPCWSTR>(&kInThisModule), &own);
  return folder_of_module(own);
}

#else

std::string program_folder() {
  char path[PATH_MAX] = {};
  return readlink("/proc/self/exe", path, sizeof path - 1) > 0 ? folder_of_file(path) : "";
}

std::string library_folder() {
  Dl_info own{};
  if (dladdr(&kInThisModule, &own) == 0) return "";
  if (own.dli_fname[0] != '/') {  // the name is relative, so ask the kernel: the current folder may have changed
    const std::string file = mapped_file(own.dli_fbase);
    return folder_of_file(file.empty() ? own.dli_fname : file);
  }
  char path[PATH_MAX] = {};
  // Resolve symbolic links, because `clusctl run` gives its command a link to the library.
  return folder_of_file(realpath(own.dli_fname, path) ? path : own.dli_fname);
}

#endif

}  // namespace clus

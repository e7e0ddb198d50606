#include "base/own_folders.hpp"

#if defined(_WIN32)
#include <windows.h>

#include "base/text.hpp"
#else
#include <dlfcn.h>
#include <unistd.h>

#include <climits>
#include <cstdlib>
#include <cstring>
#endif

namespace clus {
namespace {

constexpr char kInThisModule = 0;

#if defined(_WIN32)

std::string folder_of_module(HMODULE module) {
  std::u16string path(32'768, 0);
  path.resize(GetModuleFileNameW(module, reinterpret_cast<wchar_t*>(path.data()), static_cast<DWORD>(path.size())));
  return to_utf8(path.erase(path.find_last_of(u"\\/") + 1)).value_or("");
}

#else

std::string folder_of_file(std::string path) { return path.erase(path.rfind('/') + 1); }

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
  if (!std::strchr(own.dli_fname, '/')) return program_folder();  // argv[0] of a program that was found by PATH
  char path[PATH_MAX] = {};  // `clusctl run` gives its command a link to the library
  return folder_of_file(realpath(own.dli_fname, path) ? path : own.dli_fname);
}

#endif

}  // namespace clus

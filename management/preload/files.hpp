#pragma once
// The names of the DLLs that are preloaded into Windows processes, and helpers for their paths.
#include <windows.h>

#include <string>
#include <string_view>

namespace clus::preload {

struct Library {
  const wchar_t* file;
  const char* function;         // an export to import, because the loader skips a DLL from which nothing is imported
  std::wstring_view api_set{};  // prefix of the API set names under which programs may also import this DLL
};
inline constexpr Library kClusapi{L"clusapi.dll", "ClusapiGetErrorCause", L"ext-ms-win-cluster-clusapi-l"};
inline constexpr Library kResutils{L"resutils.dll", "ResUtilDupString", L"ext-ms-win-cluster-resutils-l"};
inline constexpr Library kHooks{L"clusapi_preload.dll", "ClusapiStopPreloading"};
inline constexpr wchar_t kHelper[] = L"cluspreload.exe";

inline constexpr const wchar_t* kOwnArchitecture = sizeof(void*) == 8 ? L"x64" : L"x86";
inline constexpr const wchar_t* kOtherArchitecture = sizeof(void*) == 8 ? L"x86" : L"x64";

// Returns the folder of a module, or of the program if `module` is null. Folders here always end with a backslash.
std::wstring folder_of(HMODULE module);

// Returns the folder with our x86 binaries in an x64 process, or the reverse; "" if none is near `folder`.
std::wstring folder_of_other_architecture(const std::wstring& folder);

std::wstring environment_variable(const wchar_t* name);
std::wstring program_of(HANDLE process);
std::wstring full_path(const std::wstring& path);
std::wstring_view file_name(std::wstring_view path);
bool same_path(std::wstring_view a, std::wstring_view b);
bool is_file(const std::wstring& path);

// Returns whether a path names a file directly in System32 or SysWOW64.
bool is_in_system_folder(const std::wstring& path);

}  // namespace clus::preload

#pragma once
// The files that take part in preloading, and where they are.
#include <windows.h>

#include <string>
#include <string_view>

namespace clus::preload {

struct Library {
  const wchar_t* file;
  const char* function;         // any export: the loader skips a DLL from which nothing is imported
  std::wstring_view api_set{};  // how the names begin that Windows resolves to its own file
};
inline constexpr Library kClusapi{L"clusapi.dll", "ClusapiGetErrorCause", L"ext-ms-win-cluster-clusapi-l"};
inline constexpr Library kResutils{L"resutils.dll", "ResUtilDupString", L"ext-ms-win-cluster-resutils-l"};
inline constexpr Library kHooks{L"clusapi_preload.dll", "ClusapiStopPreloading"};
inline constexpr wchar_t kHelper[] = L"cluspreload.exe";

inline constexpr const wchar_t* kOwnArchitecture = sizeof(void*) == 8 ? L"x64" : L"x86";
inline constexpr const wchar_t* kOtherArchitecture = sizeof(void*) == 8 ? L"x86" : L"x64";

// Returns the folder of a module, with a trailing backslash like all folders here. Null means the program.
std::wstring folder_of(HMODULE module);

// Returns the folder of the same package that has the files of the other architecture, or an empty string.
std::wstring folder_of_other_architecture(const std::wstring& folder);

std::wstring environment_variable(const wchar_t* name);
std::wstring program_of(HANDLE process);
std::wstring full_path(const std::wstring& path);
std::wstring_view file_name(std::wstring_view path);
bool same_path(std::wstring_view a, std::wstring_view b);
bool is_file(const std::wstring& path);

// Returns whether a path names a file directly in a system folder of Windows.
bool is_in_system_folder(const std::wstring& path);

}  // namespace clus::preload

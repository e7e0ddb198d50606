#include "preload/files.hpp"

#include <memory>
#include <vector>

namespace clus::preload {
namespace {

// Returns the string that `get(buffer, cch)` writes. `get` must return the length, or 0 on failure.
template <class Get>
std::wstring read_path(Get get) {
  constexpr DWORD kLongest = 32'768;
  const auto buffer = std::make_unique_for_overwrite<wchar_t[]>(kLongest);  // not zeroed, to save time in hooks
  const DWORD cch = get(buffer.get(), kLongest);
  return {buffer.get(), cch < kLongest ? cch : 0};
}

template <class Get>
std::wstring read_module_path(Get get) {
  std::wstring path = read_path(get);
  if (path.starts_with(L"UNC\\")) path.replace(0, 3, L"\\");  // Wine 8 writes \\server as UNC\server
  return path;
}

std::wstring without_file_name(const std::wstring& path) {
  return path.substr(0, path.size() - file_name(path).size());
}

}  // namespace

std::wstring folder_of(HMODULE module) {
  return without_file_name(
      read_module_path([&](wchar_t* path, DWORD cch) { return GetModuleFileNameW(module, path, cch); }));
}

std::wstring folder_of_other_architecture(const std::wstring& folder) {
  const std::wstring other = kOtherArchitecture;
  // Look for the other architecture's binaries in a subfolder, and where the zip archive and NuGet package put them.
  std::vector<std::wstring> places{other, L"..\\..\\" + other + L"\\bin", L"..\\..\\win-" + other + L"\\native"};
  if (same_path(folder, full_path(folder + L"..\\" + kOwnArchitecture + L'\\'))) places.emplace_back(L"..");
  for (const std::wstring& relative : places) {
    std::wstring candidate = full_path(folder + relative) + L'\\';
    if (is_file(candidate + kHelper)) return candidate;
  }
  return {};
}

std::wstring environment_variable(const wchar_t* name) {
  return read_path([&](wchar_t* value, DWORD cch) { return GetEnvironmentVariableW(name, value, cch); });
}

std::wstring program_of(HANDLE process) {
  return read_module_path(
      [&](wchar_t* path, DWORD cch) { return QueryFullProcessImageNameW(process, 0, path, &cch) ? cch : 0; });
}

std::wstring full_path(const std::wstring& path) {
  return read_path([&](wchar_t* full, DWORD cch) { return GetFullPathNameW(path.c_str(), cch, full, nullptr); });
}

std::wstring_view file_name(std::wstring_view path) { return path.substr(path.find_last_of(L"\\/") + 1); }

bool same_path(std::wstring_view a, std::wstring_view b) {
  return CompareStringOrdinal(a.data(), static_cast<int>(a.size()), b.data(), static_cast<int>(b.size()), TRUE) ==
         CSTR_EQUAL;
}

bool is_file(const std::wstring& path) {
  const DWORD attributes = GetFileAttributesW(path.c_str());
  return attributes != INVALID_FILE_ATTRIBUTES && (attributes & FILE_ATTRIBUTE_DIRECTORY) == 0;
}

bool is_in_system_folder(const std::wstring& path) {
  const std::wstring folder = without_file_name(full_path(path.starts_with(L"\\\\?\\") ? path.substr(4) : path));
  const std::wstring windows = read_path(GetSystemWindowsDirectoryW);
  return same_path(folder, windows + L"\\System32\\") || same_path(folder, windows + L"\\SysWOW64\\");
}

}  // namespace clus::preload

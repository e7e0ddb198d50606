// Deletes a folder without following links. It is a part of gtest.hpp and of the library, not an interface.
#ifndef CLUSAPI_REMOVE_TREE_HPP
#define CLUSAPI_REMOVE_TREE_HPP

#include <filesystem>
#include <string>
#include <system_error>
#include <vector>

#if defined(_WIN32)
#include <windows.h>
#endif

namespace clusapi::detail {

#if defined(_WIN32)

// Returns the path, without its drive, of the file that deleting `path` would delete. Empty: it cannot be opened.
inline std::filesystem::path OpenedName(const std::filesystem::path& path) {
  constexpr DWORD kShare = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;
  constexpr DWORD kFlags = FILE_FLAG_BACKUP_SEMANTICS | FILE_FLAG_OPEN_REPARSE_POINT;
  constexpr DWORD kBytes = 1 << 16;
  std::vector<DWORD> buffer(kBytes / sizeof(DWORD));
  const HANDLE file = CreateFileW(path.c_str(), FILE_READ_ATTRIBUTES, kShare, nullptr, OPEN_EXISTING, kFlags, nullptr);
  if (file == INVALID_HANDLE_VALUE) return {};
  const bool is_known = GetFileInformationByHandleEx(file, FileNameInfo, buffer.data(), kBytes) != 0;
  CloseHandle(file);
  const auto* const name = reinterpret_cast<const FILE_NAME_INFO*>(buffer.data());
  return is_known ? std::wstring(name->FileName, name->FileNameLength / sizeof(wchar_t)) : std::wstring();
}

// Wine cannot delete a symbolic link of Linux: it deletes the link's target instead.
inline bool IsLinkOfLinux(const std::filesystem::path& path) {
  if (GetProcAddress(GetModuleHandleW(L"ntdll.dll"), "wine_get_version") == nullptr) return false;
  return OpenedName(path) != OpenedName(path.has_parent_path() ? path.parent_path() : L".") / path.filename();
}

#endif

// Deletes as much as possible of a file or folder, and returns whether it is gone. The target of a link or junction
// stays. MinGW's std::filesystem::remove_all() sees no links, and would delete the files of the target.
inline bool RemoveTree(const std::filesystem::path& path) {
  std::error_code error;
#if defined(_WIN32)
  const DWORD attributes = GetFileAttributesW(path.c_str());
  if (attributes == INVALID_FILE_ATTRIBUTES) {
    const DWORD code = GetLastError();
    return code == ERROR_FILE_NOT_FOUND || code == ERROR_PATH_NOT_FOUND;
  }
  const bool is_folder = (attributes & FILE_ATTRIBUTE_DIRECTORY) != 0;
  const bool is_link = (attributes & FILE_ATTRIBUTE_REPARSE_POINT) != 0;
  if (is_folder && !is_link) {
    for (std::filesystem::directory_iterator each(path, error), end; each != end; each.increment(error))
      RemoveTree(each->path());
  } else if (IsLinkOfLinux(path)) {
    return false;
  }
  if (!is_link && (attributes & FILE_ATTRIBUTE_READONLY) != 0) SetFileAttributesW(path.c_str(), FILE_ATTRIBUTE_NORMAL);
  return (is_folder ? RemoveDirectoryW(path.c_str()) : DeleteFileW(path.c_str())) != 0;
#else
  std::filesystem::remove_all(path, error);
  return !error;
#endif
}

}  // namespace clusapi::detail

#endif

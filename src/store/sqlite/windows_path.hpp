#pragma once
// Files at the edge to Windows. Paths are absolute, in the \\?\ form, which lifts the limit of 260 characters.
#include <windows.h>

#include <string>

#include "base/windows_path.hpp"
#include "store/sqlite/failure.hpp"

namespace clus::store {

inline constexpr DWORD kShareAll = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;

std::wstring absolute_path(const std::string& utf8);
std::string to_narrow(const std::wstring& wide);

// Fails with the meaning of GetLastError().
[[noreturn]] void fail_windows(Error otherwise, const std::string& what);

}  // namespace clus::store

#pragma once
// Helpers for paths and path lists in environment variables. They do no I/O.
#include <filesystem>
#include <string>

namespace clus::launch {

inline constexpr char kListSeparator = std::filesystem::path::preferred_separator == '/' ? ':' : ';';  // as in PATH

inline std::filesystem::path path_from(const std::string& utf8) { return std::u8string(utf8.begin(), utf8.end()); }

}  // namespace clus::launch

#pragma once
// Resolves and examines UTF-8 file paths by the rules of the operating system. Thread-safe. Do not resolve paths with
// std::filesystem in code for Windows: MinGW's takes a UNC or device path for a relative one, and prepends a drive.
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace clus {

// Returns whether the path is absolute: independent of the current folder and the current drive.
bool is_full_path(std::string_view path);

// Returns the normalized path: absolute, without . and .., and with a trailing separator only in a root. Symbolic links
// are not resolved. A relative path starts at the absolute path `base`, or at the current folder if `base` is empty.
//
// On Windows, paths on drives and shares lose the prefixes \\?\ and \\.\, and other devices get the latter. So a name
// can be appended with either separator.
//
// Fails with PathNotFound if the current folder is needed but was deleted. Fails with InvalidName if Windows rejects
// the path, or if normalizing would change which file it names, as with a trailing dot.
Result<std::string> full_path(const std::string& path, const std::string& base = {});

// Returns the folder that contains `path`. This function and lies_below() take only results of full_path().
std::string parent_folder(const std::string& path);
bool lies_below(const std::string& folder, const std::string& path);

enum class FileKind { Missing, File, Folder, Device, Denied };  // a pipe counts as a Device

// Returns what exists at the path, without opening it. On Linux, follows symbolic links.
FileKind kind_of_file(const std::string& path);

}  // namespace clus

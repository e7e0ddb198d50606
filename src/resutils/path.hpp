#pragma once
// Parses Windows paths as strings. Also used on Linux, where Cluster Shared Volumes have Windows paths, too.
#include "resutils/edge.hpp"

namespace clus::resutils {

inline bool is_separator(WCHAR unit) { return unit == '\\' || unit == '/'; }
bool has_drive(TextView path);    // whether the path begins with a drive, such as C:
bool is_verbatim(TextView path);  // whether the path has the prefix \\?\ or \\.\ .

// Returns the length of a path's root, including a trailing backslash, or 0 if the path has no root. A root is a drive
// (also after \\?\ ), \\?\Volume{...}\ , a device under \\?\GLOBALROOT, or \\server\share\ .
std::size_t root_size(TextView path);

// Returns the index after the path component that begins at `at`, including the component's trailing backslash.
std::size_t behind_name(TextView path, std::size_t at);

// Returns whether a path is well formed. It need not exist.
bool is_valid_path(TextView path);

}  // namespace clus::resutils

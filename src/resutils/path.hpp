#pragma once
// Paths of Windows as texts. Shared volumes have such paths on Linux, too.
#include "resutils/edge.hpp"

namespace clus::resutils {

inline bool is_separator(WCHAR unit) { return unit == '\\' || unit == '/'; }
bool has_drive(TextView path);    // C:
bool is_verbatim(TextView path);  // begins with \\?\ or \\.\ .

// Returns how long the name of a path's volume is, with the backslash behind it, if there is one. That is a drive, also
// behind \\?\ , or \\?\Volume{...}\ , or a device below \\?\GLOBALROOT, or \\server\share\ . 0: the path names none.
std::size_t root_size(TextView path);

// Returns where the name that begins at `at` ends, with the backslash behind it.
std::size_t behind_name(TextView path, std::size_t at);

// Returns whether a path is well formed. It need not exist.
bool is_valid_path(TextView path);

}  // namespace clus::resutils

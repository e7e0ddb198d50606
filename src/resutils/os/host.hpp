#pragma once
// Access to the local file system and environment variables, implemented for POSIX and Windows.
#include "resutils/network_name.hpp"

namespace clus::resutils::os {

// Returns a Windows path in absolute form, with backslashes and without "." and "..". Paths that begin with \\?\ are
// returned unchanged, and on Linux so are all paths that do not begin with a drive's root.
Text full_path(const Text& path);

// Returns the mount point of the volume that contains a full path, with a trailing separator. The path need not exist.
Result<Text> mount_point_of(const Text& path);

bool exists(const Text& path);

// Creates a folder, or succeeds if the folder exists. Fails with PathNotFound if the parent is missing, and with
// AlreadyExists if the path is a file.
Status make_folder(const Text& path);

Environment own_environment();

// Replaces each %NAME% with the value of that environment variable. Undefined variables are left as they are.
Result<Text> expand_variables(const Text& text);

}  // namespace clus::resutils::os

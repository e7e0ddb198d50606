#pragma once
// The files and the environment of the computer.
#include "resutils/network_name.hpp"

namespace clus::resutils::os {

// Returns a path of Windows from its volume on, with backslashes, and without "." and "..". A verbatim path stays as it
// is, and so does one of Linux.
Text full_path(const Text& path);

// Returns where the volume that has a full path is mounted, with a separator at the end. The path need not exist.
Result<Text> mount_point_of(const Text& path);

bool exists(const Text& path);

// Succeeds for a folder that is there. PathNotFound: its parent is missing. AlreadyExists: it is a file.
Status make_folder(const Text& path);

Environment own_environment();

// Replaces each %NAME% that the environment has.
Result<Text> expand_variables(const Text& text);

}  // namespace clus::resutils::os

#pragma once
// Keeps the wrong account from creating the default state folder, which only its creator can use. Thread-safe.
#include <string>

namespace clus::config {

// Returns whether this process runs as the user to whom the default state folder should belong. On Windows, that means
// an interactive logon, not a service. Elsewhere the user must own the folder or its nearest existing parent, which
// excludes root under "sudo -E".
bool is_user_of_default_folder(const std::string& folder);

}  // namespace clus::config

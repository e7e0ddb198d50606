#pragma once
// The default state folder belongs to the account that creates it, and refuses other accounts afterwards. Thread-safe.
#include <string>

namespace clus::config {

// Returns whether this process runs under the account that is likely to need the default state folder. On Windows, that
// means an interactive logon, not a service. Elsewhere the account must own the folder or its nearest existing parent,
// which root under "sudo -E" does not.
bool is_user_of_default_folder(const std::string& folder);

}  // namespace clus::config

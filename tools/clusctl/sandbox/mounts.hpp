#pragma once
// Which files a sandbox sees. The rule for the deepest folder wins. For the same folder, the user's option does:
//
//   everything                                read-only
//   /dev, /proc, /run, /tmp, /var/tmp         new
//   the user's XDG folders, the Wine prefix   overlays, because PowerShell and Wine do not start without writing there
//   --readable, --overlay, --writable         as they say
//   what the run needs from a new folder      read-only
//   the host's sockets                        covered, because a read-only mount does not stop a connection
#include <string>
#include <vector>

#include "command.hpp"

namespace clusctl::sandbox {

// Bubblewrap before 0.11, and some file systems, have no overlays. Only --overlay insists on one.
enum class Overlays { Usual, OnlyNamed };

// Returns the arguments of bwrap. Throws WrongUsage for a named path that does not exist.
std::vector<std::string> mount_arguments(const Call& call, const std::string& shared, const std::string& needed_file,
                                         Overlays overlays);

// Returns an empty string if the user has none.
std::string wine_prefix();

}  // namespace clusctl::sandbox

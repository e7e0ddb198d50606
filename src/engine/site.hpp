#pragma once
// The store of the engine `clusnode`.
#include "config/site.hpp"
#include "store/open.hpp"

namespace clus::engine {

// A Linux program on a machine of the site reads that machine's copy and sends its changes to the daemon. Any other program
// asks a daemon for everything, and so does a library with the system's SQLite. Nothing is connected before it is needed.
store::Opened open_site(const config::Site& site);

}  // namespace clus::engine

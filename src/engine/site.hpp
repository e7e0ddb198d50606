#pragma once
// Opens the store of a site: a set of machines that share their clusters through clusnode daemons and etcd.
#include "config/site.hpp"
#include "store/open.hpp"

namespace clus::engine {

// Opens the site's store, which connects on first use. A Linux program on one of the site's machines reads the local
// replica, and sends only its writes to the daemon. Other programs, and builds with the system's SQLite, send all
// requests to a daemon.
store::Opened open_site(const config::Site& site);

}  // namespace clus::engine

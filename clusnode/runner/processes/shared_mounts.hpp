#pragma once
// Makes an unmount on this machine reach the other mount namespaces of clusapi: those of the resources, and the
// sandboxes that systemd gives the daemon and etcd.
//
// A new namespace copies every mount. The copy follows a later unmount only if the mounts were shared before the
// namespace was made. systemd shares them at boot, but not in a container. Functions throw a Failure with the remedy.
#include <stop_token>

#include "runner/processes/bus.hpp"

namespace clus::runner::processes {

// Does the equivalent of "mount --make-rshared /", unless "/" is shared already.
void share_mounts();

// Makes the mounts of systemd's own namespace shared, because new sandboxes copy them. The caller may itself be in a
// sandbox.
void share_mounts_of_systemd();

// Throws if the sandbox of the daemon or etcd would keep a disk mounted after an agent or unit has unmounted it.
void require_sandboxes_to_follow_unmounts(Bus& bus, const std::stop_token& token);

}  // namespace clus::runner::processes

#pragma once
// The clusnode daemon, which serves the site's state to programs.
//
//   local program ------ reads ------> local replica <--+
//        `--- writes, Unix socket ---> service ---------+--> the local etcd member, or another while that fails
//   remote program ----- HTTPS ---------^
//
// The daemon also holds its machine's heartbeat key, follows the site's time, and can be elected keeper.
#include <memory>

#include "node/host/settings.hpp"

namespace clus::node {

class Daemon {
 public:
  virtual ~Daemon() = default;  // stops the daemon

  // Returns whether this machine was removed from its site. dismissal() has the reason.
  virtual bool is_dismissed() const noexcept = 0;
};

// Starts the daemon in its own threads, and returns once it listens. If the machine is known to be removed from its
// site, the returned Daemon only reports that. Throws a Refusal.
std::unique_ptr<Daemon> open_daemon(const Files& files, const Settings& settings, const net::SiteKeys& keys);

}  // namespace clus::node

#pragma once
// The daemon of a machine.
//
//   program here ------ reads ------> the copy <-- replica --+
//        `-- changes, Unix socket --> service ---------------+--> its etcd member, or another while that fails
//   program elsewhere --- HTTPS -------^
//
// It holds the alive key of its machine, follows the time of the site, and may be elected the keeper.
#include <memory>

#include "node/host/settings.hpp"

namespace clus::node {

class Daemon {
 public:
  virtual ~Daemon() = default;  // stops

  virtual bool is_dismissed() const noexcept = 0;  // the site no longer has this machine: dismissal() says why
};

// Returns when it listens, or is dismissed already. It serves in threads of its own. Throws a Refusal.
std::unique_ptr<Daemon> open_daemon(const Files& files, const Settings& settings, const net::SiteKeys& keys);

}  // namespace clus::node

#pragma once
// The users of this machine who may change real clusters: root, the group clusapi, and the daemon's own user, who has
// the key of the site anyway. Threads: any.
#include <sys/types.h>

#include <optional>

#include "net/server/http_server.hpp"

namespace clus::node {

class Managers {
 public:
  Managers();  // with the group that the system has now
  explicit Managers(gid_t group) : group_(group) {}

  // Over the socket the groups of the process count. Over TCP only its user is known, whose groups are looked up.
  bool include(const net::Peer& peer) const;

 private:
  std::optional<gid_t> group_;
};

}  // namespace clus::node

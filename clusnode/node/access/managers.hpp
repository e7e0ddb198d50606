#pragma once
// Identifies the local users who may change real clusters: root, members of the group clusapi, and the daemon's own
// user, which has full access to etcd anyway. Thread-safe.
#include <sys/types.h>

#include <optional>

#include "http/http_server.hpp"

namespace clus::node {

class Managers {
 public:
  Managers();  // looks up the group clusapi now
  explicit Managers(gid_t group) : group_(group) {}

  // Returns whether the client is a local user who may change real clusters. Uses the process's groups on a Unix
  // socket. Over TCP only the user is known, so the groups come from the user database.
  bool include(const net::Peer& peer) const;

 private:
  std::optional<gid_t> group_;
};

}  // namespace clus::node

#pragma once
// Keeps the etcd member of a voter running. While it does not, the daemon uses the others.
#include <optional>

#include "node/site/member.hpp"

namespace clus::node {

// What it is given outlives it.
class Supervisor {
 public:
  Supervisor(const Files& files, const Settings& settings, const net::SiteKeys& keys)
      : files_(files), settings_(settings), keys_(keys) {}

  void look();  // starts the member if that does not run

 private:
  const Files& files_;
  const Settings& settings_;
  const net::SiteKeys& keys_;
  std::optional<Member> member_;
  std::string told_;
};

// Runs the member without a daemon, as its systemd unit does. Returns the exit status.
int run_member(const Files& files, const Settings& settings, const net::SiteKeys& keys);

}  // namespace clus::node

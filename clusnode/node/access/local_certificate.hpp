#pragma once
// The certificate in the daemon's folder, by which a program under Wine shows that its user may enter that folder.
// Only the one that is in the file opens a connection, so a copy is soon of no use. The library reads the file for each
// connection. Threads: any.
#include <chrono>
#include <map>
#include <mutex>
#include <string>

#include "net/server/http_server.hpp"
#include "node/host/settings.hpp"

namespace clus::node {

class LocalCertificate {
 public:
  using Time = std::chrono::steady_clock::time_point;
  static constexpr std::chrono::hours kLife{1};

  // Begins with the one that open_to_programs() has written.
  LocalCertificate(const Files& files, net::SiteKeys keys, Machine self, Time now);

  // Returns whether the peer is on this machine, and its certificate was the one in the file when it connected.
  bool admits(const net::Peer& peer) const;

  // Returns whether a program may have read the file just before it was replaced.
  bool is_new(Time now) const;

  // Replaces the file after kLife. Throws a Refusal, and the old one goes on counting then. One thread at a time.
  void renew_if_due(Time now);

 private:
  const Path file_;
  const net::SiteKeys keys_;
  const Machine self_;
  mutable std::mutex mutex_;  // of what follows
  std::string serial_, next_serial_;
  Time written_;
  std::map<std::string, Time> replaced_;  // when, by serial
};

}  // namespace clus::node

#pragma once
// Rotates the client certificate for local programs under Wine, which has no Unix sockets. Having it proves read access
// to the daemon's folder. Only the current certificate opens a connection, so a stolen copy soon becomes useless.
// Clients reread the file for each connection. Thread-safe.
#include <chrono>
#include <map>
#include <mutex>
#include <string>

#include "http/http_server.hpp"
#include "node/host/settings.hpp"

namespace clus::node {

class LocalCertificate {
 public:
  using Time = std::chrono::steady_clock::time_point;
  static constexpr std::chrono::hours kLife{1};

  // Reads the initial certificate from the file that open_to_programs() has written.
  LocalCertificate(const Files& files, net::SiteKeys keys, Machine self, Time now);

  // Returns whether the peer is on loopback, and its certificate was the current one when it connected.
  bool admits(const net::Peer& peer) const;

  // Returns whether the certificate was replaced so shortly before `now` that a program may still have read the old
  // file.
  bool is_new(Time now) const;

  // Replaces the certificate file once it is kLife old. On failure, throws a Refusal and the old certificate stays
  // valid. Calls must not overlap.
  void renew_if_due(Time now);

 private:
  const Path file_;
  const net::SiteKeys keys_;
  const Machine self_;
  mutable std::mutex mutex_;  // guards the following fields
  std::string serial_, next_serial_;
  Time written_;
  std::map<std::string, Time> replaced_;  // when each earlier certificate was replaced, by serial number
};

}  // namespace clus::node

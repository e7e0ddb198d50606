#pragma once
// What clusnode knows of the versions of etcd. docs/operations/maintenance.md
#include <compare>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace clus::node {

struct EtcdVersion {
  int major = 0, minor = 0, patch = 0;

  std::string text() const;    // "3.5.16"
  std::string series() const;  // "3.5"
  auto operator<=>(const EtcdVersion&) const = default;
};

// Reads "3.5.16", whatever follows it.
std::optional<EtcdVersion> parse_etcd_version(std::string_view text);

// Returns the flags that depend on the version, or bound what etcd keeps.
std::vector<std::string> flags_for(const EtcdVersion& version);

// Returns whether it can serve a Unix socket beside its port.
bool serves_socket(const EtcdVersion& version);

// What a member that starts has to fit. What is not known is left to etcd.
struct EtcdSurroundings {
  std::optional<EtcdVersion> site{};    // as etcd has decided it: the oldest series among the members. It never falls
  std::optional<EtcdVersion> before{};  // of the last start on this data
  bool has_peers = false;
};

// Returns why this version cannot be the member, and what to do; empty: it can.
std::string objection_to(const EtcdVersion& version, const EtcdSurroundings& around = {});

}  // namespace clus::node

#pragma once
// The differences between etcd versions, and their upgrade rules. See docs/operations/maintenance.md.
#include <compare>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace clus::node {

struct EtcdVersion {
  int major = 0, minor = 0, patch = 0;

  std::string text() const;    // returns the full version, such as "3.5.16"
  std::string series() const;  // returns major and minor version, such as "3.5"
  auto operator<=>(const EtcdVersion&) const = default;
};

// Parses a version such as "3.5.16", ignoring any text after it.
std::optional<EtcdVersion> parse_etcd_version(std::string_view text);

// Returns the etcd flags that depend on the version, or that limit its log and snapshots.
std::vector<std::string> flags_for(const EtcdVersion& version);

// Returns whether this etcd version can serve clients on a Unix socket as well as on its TCP port.
bool serves_socket(const EtcdVersion& version);

// The versions with which a starting etcd member must be compatible. An unknown version is not checked.
struct EtcdSurroundings {
  // etcd's cluster version: the oldest minor version among the members; never decreases
  std::optional<EtcdVersion> site{};
  std::optional<EtcdVersion> before{};  // the version that last ran on this machine's data
  bool has_peers = false;
};

// Returns why this etcd version cannot be used, with the remedy. Empty if it can.
std::string objection_to(const EtcdVersion& version, const EtcdSurroundings& around = {});

}  // namespace clus::node

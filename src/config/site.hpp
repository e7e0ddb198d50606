#pragma once
// The paths and ports by which programs reach the clusnode daemons of a site (a set of real machines).
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace clus::config {

inline constexpr std::uint16_t kDaemonPort = 3343;

// The daemon's configuration file and runtime folder, relative to the machine's root folder.
inline constexpr char kMachineConfiguration[] = "etc/clusapi/clusapi.json";
inline constexpr char kDaemonFolder[] = "run/clusapi";

// File names in the daemon's folder. The certificate lets programs under Wine, which has no Unix sockets, use TCP.
inline constexpr char kDaemonSocket[] = "socket", kCopyFolder[] = "state", kLocalCertificate[] = "local.pem";
// Files in the daemon's folder that hold the machine's name, and the offset of the clock that all machines share.
inline constexpr char kNameFile[] = "name", kClockFile[] = "clock";

struct Endpoint {
  std::string host;
  std::uint16_t port = kDaemonPort;
  bool operator==(const Endpoint&) const = default;
};

// Parses a host with an optional port: "n1", "n1:3343", "fd00::1" or "[fd00::1]:3343".
std::optional<Endpoint> parse_endpoint(std::string_view text);

struct Site {
  // The daemons to which a remote client connects.
  std::vector<Endpoint> machines{};
  std::string certificate{};

  // The folder of the local daemon. It is used if `machines` is empty.
  std::string folder{};
  std::uint16_t port = kDaemonPort;
  std::string machine_name{};  // this machine's name, read from the daemon's folder; empty if unknown

  bool simulates_nodes = false;      // new clusters get simulated nodes instead of machines
  bool simulates_resources = false;  // new clusters get simulated resources even if their machines can run real ones
};

}  // namespace clus::config

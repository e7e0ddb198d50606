#pragma once
// Where a program finds the daemons of a site. The daemon takes its own places from here, too.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace clus::config {

inline constexpr std::uint16_t kDaemonPort = 3343;

// Below the root folder of a machine.
inline constexpr char kMachineConfiguration[] = "etc/clusapi/clusapi.json";
inline constexpr char kDaemonFolder[] = "run/clusapi";

// In the daemon's folder. The certificate is for programs under Wine, which has no Unix sockets.
inline constexpr char kDaemonSocket[] = "socket", kCopyFolder[] = "state", kLocalCertificate[] = "local.pem";
inline constexpr char kNameFile[] = "name", kClockFile[] = "clock";  // of the machine; of the site, as a ClockSetting

struct Endpoint {
  std::string host;
  std::uint16_t port = kDaemonPort;
  bool operator==(const Endpoint&) const = default;
};

// Reads "n1", "n1:3343", "fd00::1" or "[fd00::1]:3343".
std::optional<Endpoint> parse_endpoint(std::string_view text);

struct Site {
  // Of a program elsewhere.
  std::vector<Endpoint> machines{};
  std::string certificate{};

  // Of the daemon of this machine, when no machines are named.
  std::string folder{};
  std::uint16_t port = kDaemonPort;
  std::string machine_name{};  // as that folder says; empty: it does not

  bool simulates_nodes = false;      // in the clusters that this program creates
  bool simulates_resources = false;  // there, also on machines that have a runner
};

}  // namespace clus::config

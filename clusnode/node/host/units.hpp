#pragma once
// The package's systemd units, and calls to systemctl.
#include "node/host/files.hpp"
#include "node/host/process.hpp"

namespace clus::node {

inline constexpr char kDaemonUnit[] = "clusnode.service", kMemberUnit[] = "clusapi-etcd.service";
inline constexpr char kRunnerUnit[] = "clusapi-runner.service";
inline constexpr char kAllowlistUnit[] = "clusapi-allowlist.service", kAllowlistPathUnit[] = "clusapi-allowlist.path";

// Returns whether systemd is running and has the unit. Always false with --root.
bool has_unit(const Files& files, const char* unit);

// Runs systemctl, and returns whether it succeeded. Its messages go to `output`, or are discarded for -1.
bool systemd_does(Command arguments, int output);

void tell_systemd(const std::string& verb, const Command& units);  // runs "systemctl VERB UNITS"; throws on failure

}  // namespace clus::node

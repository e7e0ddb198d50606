#pragma once
// The units of systemd that the package brings.
#include "node/host/files.hpp"
#include "node/host/process.hpp"

namespace clus::node {

inline constexpr char kDaemonUnit[] = "clusnode.service", kMemberUnit[] = "clusapi-etcd.service";
inline constexpr char kRunnerUnit[] = "clusapi-runner.service";
inline constexpr char kAllowlistUnit[] = "clusapi-allowlist.service", kAllowlistPathUnit[] = "clusapi-allowlist.path";

bool has_unit(const Files& files, const char* unit);  // and systemd runs, and there is no --root

// Returns whether systemctl succeeds with these arguments. `output` gets its complaints; -1: nobody.
bool systemd_does(Command arguments, int output);

void tell_systemd(const std::string& verb, const Command& units);  // throws

}  // namespace clus::node

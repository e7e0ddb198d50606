#pragma once
// Locates the etcd program on this machine, and checks its version. Failures are thrown.
#include <optional>

#include "node/host/process.hpp"
#include "node/host/settings.hpp"
#include "node/site/etcd_version.hpp"

namespace clus::node {

struct EtcdProgram {
  Path path{};  // absolute, with symbolic links unresolved so that an upgrade can repoint them
  EtcdVersion version{};
};

// Finds etcd by its path or in PATH, and queries its version. Throws if that version is unsupported, unless it is
// `in_use` on this machine's data already: refusing it then would cost a running site its vote.
EtcdProgram find_etcd(const std::string& name, const std::optional<EtcdVersion>& in_use = {});

// Throws if this etcd version is incompatible with the other voters, or with the data that version `before` has
// written.
void check_etcd_fits(const EtcdProgram& program, const Settings& settings, const Tls& tls,
                     const std::optional<EtcdVersion>& before = {});

// If etcd is found, stores its full path in `settings.etcd`, so that a service with another PATH runs the same program.
// Call this when a machine joins a site or becomes a voter. For a voter, throws unless its etcd is compatible.
void settle_etcd(Settings& settings, const Tls& tls);

// Returns the command that runs etcd in `folder`, without flags. The command inherits only a few environment variables,
// because etcd treats every ETCD_* variable as a flag.
Command etcd_command(const Path& program, const Path& folder, const std::vector<std::string>& variables = {});

// Returns the path of the file that records the etcd version last started on this machine.
Path started_version_file(const Files& files);
std::optional<EtcdVersion> started_version(const Files& files);

}  // namespace clus::node

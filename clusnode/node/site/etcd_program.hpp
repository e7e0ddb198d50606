#pragma once
// The etcd that is installed on this machine. Failures are thrown.
#include <optional>

#include "node/host/process.hpp"
#include "node/host/settings.hpp"
#include "node/site/etcd_version.hpp"

namespace clus::node {

struct EtcdProgram {
  Path path{};  // absolute. Links stay, so that an update may turn them
  EtcdVersion version{};
};

// Finds a program by its path or in the PATH, and asks for its version. Refuses one that no site can use.
EtcdProgram find_etcd(const std::string& name);

// Refuses a program that does not fit the other voters, or the data that `before` has left.
void check_etcd_fits(const EtcdProgram& program, const Settings& settings, const Tls& tls,
                     const std::optional<EtcdVersion>& before = {});

// For a machine that enters the site of its roster, or gets a vote there. Puts the full path into `settings.etcd`, so
// that a service with another PATH runs the same program. A voter is refused unless its etcd can be a member.
void settle_etcd(Settings& settings, const Tls& tls);

// Returns the command that runs the program in a folder, without flags. etcd would take each ETCD_* variable as a flag,
// so it gets an environment of its own.
Command etcd_command(const Path& program, const Path& folder, const std::vector<std::string>& variables = {});

// The version with which the member was last started.
Path started_version_file(const Files& files);
std::optional<EtcdVersion> started_version(const Files& files);

}  // namespace clus::node

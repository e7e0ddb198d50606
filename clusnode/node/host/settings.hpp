#pragma once
// A machine's persistent settings and its last known list of the site's machines, stored in machine.json. Failures are
// thrown.
#include <optional>
#include <string>
#include <vector>

#include "certificates/site_certificates.hpp"
#include "node/host/files.hpp"
#include "node/site/roster.hpp"

namespace clus::node {

using Tls = std::shared_ptr<const net::Tls>;

struct Settings {
  int format = 1;
  Machine self{};
  std::string listen{};       // the IP address to listen on; empty for all
  std::string etcd = "etcd";  // the etcd executable; a bare name is searched in PATH at each start
  std::string group{};        // the user group that may use the site; empty for the default
  bool has_joined = false;    // false while an init, join, restore or recovery is unfinished
  Roster roster{};            // the site's machines as last seen, to find them at the next start

  // Returns the address for connecting to `port` on `machine`; this machine is reached locally. The server's
  // certificate must name this site, because another site with the same key may have taken over the address.
  net::Address address_of(const Machine& machine, std::uint16_t port, const Tls& tls) const;
  std::vector<net::Address> members(const Tls& tls) const;               // the etcd members, the local one first
  std::vector<net::Address> listeners(const Tls& tls) const;             // the TCP addresses that the daemon listens on
  std::string site_name() const { return roster.id + ".site.invalid"; }  // the site's DNS name in certificates
};

std::optional<Settings> find_settings(const Files& files);
Settings load_settings(const Files& files);  // throws unless the machine has joined a site
void save_settings(const Files& files, const Settings& settings);

// Issues a machine certificate for this machine's current names and addresses.
net::Identity identity_of(const net::SiteKeys& keys, const Settings& settings);

std::string host_name();

}  // namespace clus::node

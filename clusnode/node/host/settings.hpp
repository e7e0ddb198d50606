#pragma once
// What a machine remembers of itself and its site, in Files::settings(). Failures are thrown.
#include <optional>
#include <string>
#include <vector>

#include "net/tls/site_certificates.hpp"
#include "node/host/files.hpp"
#include "node/site/roster.hpp"

namespace clus::node {

using Tls = std::shared_ptr<const net::Tls>;

struct Settings {
  int format = 1;
  Machine self{};
  std::string listen{};       // a numeric address; empty: all
  std::string etcd = "etcd";  // the program; a bare name is looked up in the PATH at each start
  std::string group{};        // whose users may use the site; empty: all users
  bool has_joined = false;    // false: init or join has not come to its end
  Roster roster{};            // as last seen, to find the others at the next start

  // Returns where a machine listens. This one reaches itself without the network. Whoever answers has to be of this
  // site: another one with the same key may have come to that address.
  net::Address address_of(const Machine& machine, std::uint16_t port, const Tls& tls) const;
  std::vector<net::Address> members(const Tls& tls) const;               // of etcd, the own one first
  std::vector<net::Address> listeners(const Tls& tls) const;             // of the daemon
  std::string site_name() const { return roster.id + ".site.invalid"; }  // in certificates
};

std::optional<Settings> find_settings(const Files& files);
Settings load_settings(const Files& files);  // of a machine that has joined
void save_settings(const Files& files, const Settings& settings);

// Signs a certificate for the names and addresses that this machine has now.
net::Identity identity_of(const net::SiteKeys& keys, const Settings& settings);

std::string host_name();

}  // namespace clus::node

#pragma once
// Probes one subnet from one local address: always the site's other machines, and also other hosts while machines are
// silent.
#include <optional>
#include <string>
#include <vector>

#include "node/daemon/probe_history.hpp"
#include "node/daemon/probe_socket.hpp"
#include "runner/network/netlink.hpp"

namespace clus::node {

// An address that another machine of the site has published.
struct PeerAddress {
  std::string machine;
  std::uint16_t port = 0;
  model::MachineAddress published;
};

// Supplies the kernel and site data that a probe round may need. A healthy network needs none of it.
class NetworkFacts {
 public:
  virtual ~NetworkFacts() = default;
  virtual const std::vector<runner::network::Neighbour>& neighbours() = 0;
  virtual std::set<IpAddress> gateways() = 0;
  virtual std::set<IpAddress> local_addresses() = 0;  // includes the cluster's floating addresses
  virtual bool is_alive(const std::string& machine) = 0;
};

class SubnetWatch {
 public:
  // Creates the prober for the local address `own`. `port` is the daemon's port, and `answers` says whether to reply to
  // other machines' probes.
  SubnetWatch(model::MachineAddress own, std::uint16_t port, bool answers, const model::ProbeResults& published);

  bool is_for(const model::MachineAddress& own) const { return own.prefix == own_.prefix; }

  int descriptor() const { return socket_ ? socket_->descriptor() : -1; }
  void receive();

  // Chooses the targets of a round, and sends their probes. `peers` must not include an address that this machine also
  // has.
  void begin_round(const std::vector<PeerAddress>& peers, NetworkFacts& around);
  void end_round(NetworkFacts& around, std::uint32_t round_ms);

  void restart();
  model::ProbeResults results() const { return history_.results(); }

 private:
  bool is_in_subnet(const IpAddress& address) const;
  void choose_neighbours(const std::vector<PeerAddress>& peers, NetworkFacts& around);
  std::set<IpAddress> gateways_to_ask(const std::vector<PeerAddress>& peers, NetworkFacts& around) const;
  Echo::Arp arp_of(const IpAddress& target, NetworkFacts& around, std::uint32_t round_ms) const;
  void warn_of_firewall(const IpAddress& target, ProbeAnswer answer, NetworkFacts& around);

  struct Prober {
    std::string machine;
    unsigned rounds_without_udp = 0;  // rounds in which the machine was reached only by TCP or ARP
  };

  const model::MachineAddress own_;
  const std::uint16_t port_;
  const bool answers_;
  ProbeHistory history_;
  std::optional<ProbeSocket> socket_;  // exists only while there are targets
  ProbeTargets targets_;               // the targets of the current round
  std::set<IpAddress> neighbours_;
  std::map<IpAddress, Prober> probers_;  // the machines that should answer UDP probes, to warn of a firewall
};

}  // namespace clus::node

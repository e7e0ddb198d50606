#pragma once
// Validates IP address resources against the cluster's networks, and simulates DHCP leases.
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"
#include "model/state/addresses/addresses.hpp"
#include "model/state/nodes/links.hpp"
#include "model/state/nodes/network_members.hpp"

namespace clus::model {

// The reason why a resource cannot work. The status Error::None means that there is no problem.
struct Rejection {
  Error status = Error::None;
  std::string why{};  // explanation and remedy for the user, in whole sentences
};

// Checks and configures the IP address resources of one cluster within one transaction. Caches the networks and address
// holders that it reads.
class AddressResources {
 public:
  AddressResources(Transaction& tx, const std::string& cluster_id)
      : tx_(tx), cluster_id_(cluster_id), book_(tx), members_(tx, cluster_id) {}

  // Callback that returns whether another resource with the same address is online. If the callback is empty, the
  // stored state of that resource decides.
  using IsOnline = std::function<bool(const AddressHolder&)>;

  // Returns why an address resource cannot come online:
  // - InvalidParameter: the address or mask is missing, malformed or of another subnet.
  // - NetworkNotFound: the resource names no existing network, or the network allows no client access.
  // - AddressInUse: a node or an online resource of any cluster has the address, or no address is left to lease.
  Rejection objection(const std::string& resource_id, const IsOnline& is_online = {});

  // Returns ERROR_NETWORK_NOT_AVAILABLE if an injected fault has taken down the network of an address resource on
  // `node`.
  Rejection outage(const std::string& resource_id, std::uint32_t node);

  // Returns the nodes that have no interface on the network of an address resource.
  std::vector<std::uint32_t> nodes_off_network(const std::string& resource_id);

  // Returns ERROR_NETWORK_NOT_AVAILABLE if `node` has no interface on the network of an address resource.
  Rejection other_subnet(const std::string& resource_id, std::uint32_t node, const std::string& node_name);

  // Returns the nodes of a real cluster that have no working interface on the network of an address resource. Returns
  // nothing if the resource names no existing network.
  std::optional<std::vector<std::uint32_t>> nodes_without_link(const std::string& resource_id);

  // Returns ERROR_NETWORK_NOT_AVAILABLE if, in a real cluster, all interfaces of `node` on the network of an address
  // resource have failed.
  Rejection failed_link(const std::string& resource_id, std::uint32_t node);

  // Validates changed private properties of an address resource, in every mode. Rejects only a malformed address or
  // mask, an unknown network, or an address in use.
  Error objection_to_change(const Record& resource, const Record& before, const Record& after);

  // Sets the Network property to the network that contains the resource's static address. Used when a caller sets
  // Address without Network.
  void choose_network(const Record& resource, Record& parameters);

  // Returns why Windows would refuse changed private properties of an address resource, for example because the address
  // is on no client network or has no mask.
  std::optional<Violation> violation_of_change(const Record& resource, const Record& before, const Record& after);

  // Simulates DHCP or IPv6 autoconfiguration for a resource that is about to start: assigns a free address unless the
  // current one is still usable. Does nothing for a static address.
  void lease(const std::string& resource_id, const IsOnline& is_online);

  bool is_named_by_any(const std::string& network_id);

  // Checks a new Role for a network. Returns NetworkHasDependents if address resources need client access on the
  // network, and LastInternalNetwork if the nodes would have no network left for cluster traffic.
  Error objection_to_role(const Record& network, std::uint32_t role);

  // Notes that this transaction starts the resource, so that its stored network counts, not that of its last start.
  void begin_start(const std::string& resource_id) { restarted_.insert(resource_id); }

 private:
  struct Network {
    std::string id, name;
    std::uint32_t role = 0;
    std::optional<Subnet> subnet;
  };
  const std::vector<Network>& networks();
  const Network* named(const std::string& name);
  const Network* network_of(const Record& parameters);
  std::uint32_t owner_of(const std::string& resource_id);
  const Network* network_on(const std::string& resource_id, std::uint32_t node);
  std::optional<std::vector<std::uint32_t>> nodes_lacking(
      const std::string& resource_id, const std::function<std::vector<std::uint32_t>(const Network&)>& lacking);
  const Network* home_of(const IpAddress& address, const Network* chosen);
  bool is_leased(const Record& resource, const Record& parameters, const Network& network);
  bool is_usable(const Record& resource, const Record& parameters, const Network& network);
  const AddressHolder* rival(const IpAddress& address, const std::string& resource_id, const IsOnline& is_online);
  std::string describe(const AddressHolder& holder);

  Transaction& tx_;
  const std::string cluster_id_;
  AddressBook book_;
  NetworkMembers members_;
  std::optional<std::vector<Network>> networks_;
  std::optional<Links> links_;
  std::set<std::string> restarted_;
};

// Updates the Network property of address resources after their network was renamed.
void follow_network_name(Transaction& tx, const std::string& cluster_id, const std::string& old_name,
                         const std::string& new_name);

// Returns false for link-local, site-local, multicast, IPv4-compatible and IPv4-mapped addresses.
bool is_global_v6(const IpAddress& address);

}  // namespace clus::model

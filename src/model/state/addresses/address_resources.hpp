#pragma once
// Resources that are an IP address: which addresses work, and the networks that they need.
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "model/state/addresses/addresses.hpp"
#include "model/state/nodes/links.hpp"
#include "model/state/nodes/network_members.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Why a resource cannot work.
struct Objection {
  Error status = Error::None;
  std::string why{};  // in whole sentences, with the remedy
};

// The addresses of one cluster within a transaction. It reads what it needs once.
class AddressResources {
 public:
  AddressResources(Transaction& tx, const std::string& cluster_id)
      : tx_(tx), cluster_id_(cluster_id), book_(tx), members_(tx, cluster_id) {}

  // Returns whether another resource has its address online. By default its row says so.
  using IsOnline = std::function<bool(const AddressHolder&)>;

  // Why a resource cannot come online. InvalidParameter: its address or mask is missing, malformed or of another subnet;
  // NetworkNotFound: it names no network, or one that has no clients; AddressInUse: a node or an online resource of any cluster has the
  // address, or there is none left to lease.
  Objection objection(const std::string& resource_id, const IsOnline& is_online = {});

  // Why an address resource can neither start nor go on on a node. ERROR_NETWORK_NOT_AVAILABLE: a fault has taken its network
  // down there.
  Objection outage(const std::string& resource_id, std::uint32_t node);

  // Returns the nodes that have no interface on the network of an address resource.
  std::vector<std::uint32_t> nodes_off_network(const std::string& resource_id);

  // Why an address resource does not work on one of those nodes: ERROR_NETWORK_NOT_AVAILABLE.
  Objection other_subnet(const std::string& resource_id, std::uint32_t node, const std::string& node_name);

  // Returns the nodes of a real cluster that have no working interface on that network. Nothing: it names no network.
  std::optional<std::vector<std::uint32_t>> nodes_without_link(const std::string& resource_id);

  // Why a real address does not work on a node whose interface has failed: ERROR_NETWORK_NOT_AVAILABLE.
  Objection failed_link(const std::string& resource_id, std::uint32_t node);

  // Why new private properties of a resource are refused, as far as they are wrong whatever is set later. The same errors.
  Error objection_to_change(const Record& resource, const Record& before, const Record& after);

  // Sets Network to the one that contains a static address. Windows documents that property as read-only.
  void choose_network(const Record& resource, Record& parameters);

  // Returns why Windows would refuse them even so: the address does not fit a client network, or lacks its mask.
  std::optional<Violation> violation_of_change(const Record& resource, const Record& before, const Record& after);

  // Gives an address to a resource that leases one, when it is to come online.
  void lease(const std::string& resource_id, const IsOnline& is_online);

  bool is_named_by_any(const std::string& network_id);

  // Why a network cannot have a role. NetworkHasDependents: resources need its clients; LastInternalNetwork: the nodes have no other.
  Error objection_to_role(const Record& network, std::uint32_t role);

 private:
  struct Network {
    std::string id, name;
    std::uint32_t role = 0;
    std::optional<Subnet> subnet;
  };
  const std::vector<Network>& networks();
  const Network* named(const std::string& name);
  const Network* network_of(const Record& parameters);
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
};

// Resources name their network: they follow when it gets another name.
void follow_network_name(Transaction& tx, const std::string& cluster_id, const std::string& old_name,
                         const std::string& new_name);

// Link-local, site-local, IPv4-compatible and IPv4-mapped addresses are not.
bool is_global_v6(const IpAddress& address);

}  // namespace clus::model

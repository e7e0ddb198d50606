#pragma once
// Finds out which nodes have an interface on which network.
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

// Returns the registry keys of the networks on which at least one node has an interface. Usually reads only a few
// interfaces.
Rows networks_with_nodes(Transaction& tx, const std::string& cluster_id);

// Answers which nodes are on which network, for one cluster within one transaction. Caches the interfaces that it
// reads.
class NetworkMembers {
 public:
  NetworkMembers(Transaction& tx, std::string cluster_id);

  // Returns the nodes that have no interface on the network. Omits the node of a machine that has not published its
  // interfaces, because its networks are unknown.
  std::vector<std::uint32_t> nodes_outside(const std::string& network_id);

  // Returns the nodes of a real cluster whose interfaces on the network have all failed, each with the registry key of
  // one failed interface.
  std::map<std::uint32_t, Record> failed_on(const std::string& network_id);

  // Returns true if a quick lookup by name shows that the node has an interface on every network. False is
  // inconclusive.
  bool is_known_on_all(const std::string& node_name);

 private:
  using Networks = std::map<std::uint32_t, std::set<std::string>>;  // network ids by node number
  Networks read_networks();

  Transaction& tx_;
  const std::string cluster_id_;
  std::optional<Networks> networks_;
  std::optional<Rows> interfaces_;
  std::map<std::string, bool> is_on_all_;  // cache of is_known_on_all(), by node name
};

}  // namespace clus::model

#pragma once
// Which nodes have an interface on which network, whether it works or not.
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/transaction.hpp"

namespace clus::model {

// Returns the keys of the networks on which any node has an interface. It usually reads only a few interfaces.
Rows networks_with_nodes(Transaction& tx, const std::string& cluster_id);

// Of one cluster within a transaction. It reads what it needs once.
class NetworkMembers {
 public:
  NetworkMembers(Transaction& tx, std::string cluster_id);

  // Returns the nodes without an interface on the network. Nothing is known of a machine that has published no
  // interfaces, so its node is not among them.
  std::vector<std::uint32_t> nodes_outside(const std::string& network_id);

  // Returns the nodes of a real cluster whose interfaces on the network have all failed, each with one of these.
  std::map<std::uint32_t, Record> failed_on(const std::string& network_id);

  // Returns true if a few rows show that the node is on every network.
  bool is_known_on_all(const std::string& node_name);

 private:
  using Networks = std::map<std::uint32_t, std::set<std::string>>;  // their ids, by node
  Networks read_networks();

  Transaction& tx_;
  const std::string cluster_id_;
  std::optional<Networks> networks_;
  std::optional<Rows> interfaces_;
  std::map<std::string, bool> is_on_all_;  // by the names of nodes
};

}  // namespace clus::model

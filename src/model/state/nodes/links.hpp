#pragma once
// Determines which networks each node of a simulated cluster can use despite injected faults, and explains the outages.
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

inline constexpr std::uint32_t kRoleForNodes = 1, kRoleForClients = 2;  // bits of CLUSTER_NETWORK_ROLE

// A snapshot of which networks each node can use, given the injected faults. In a real cluster, all links count as
// working here, because real outages are detected by leases and probes.
class Links {
 public:
  Links(Transaction& tx, const std::string& cluster_id);

  bool all_work() const { return nodes_.empty(); }

  // Returns the ids of the interfaces that count as failed only because they reach no other subnet. Such a failure does
  // not disconnect the node from the cluster.
  const std::set<std::string>& without_route() const { return without_route_; }

  // Explains why `node` cannot use a network, naming the interface and the fault. Returns an empty string if the link
  // works.
  std::string why_down(std::uint32_t node, const std::string& network_id) const;

  // Explains why `node` has no working network for cluster traffic. Returns an empty string if it has one.
  std::string why_isolated(std::uint32_t node) const;

 private:
  struct Link {
    std::string network_id;
    bool is_for_nodes = false;
    std::string why_down{};
    bool has_route = true;
  };
  struct Node {
    std::string name;
    std::vector<Link> links;  // sorted by network name
  };
  std::map<std::uint32_t, Node> nodes_;  // by node number; empty if no network fault is in effect
  std::set<std::string> without_route_;
};

}  // namespace clus::model

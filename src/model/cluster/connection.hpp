#pragma once
// The nodes on which the connection of a cluster handle depends. docs/reference/clusters.md#connections
#include <cstdint>
#include <string>

#include "model/cluster/view.hpp"

namespace clus::model {

struct Connection {
  // A later node with the same number is another one.
  struct Node {
    std::uint32_t number = 0, serial = 0;  // 0: none
    std::string name{};

    bool is(const NodeView* node) const { return node != nullptr && node->serial == serial; }
  };

  Node host{};                // on which the program runs
  Node server{};              // that it has opened
  bool follows_name = false;  // it has opened the cluster's name, so the owner of the core group serves it
  std::string played{};       // the computer as which a thread has opened it, if any

  bool depends_on_nodes() const { return host.number != 0 || server.number != 0; }

  enum class Obstacle { None, ServerDown, HostCutOff };

  // The two nodes are those that have the numbers now, or null.
  Obstacle obstacle(const NodeView* host_now, const NodeView* server_now, const Serials& cut_off) const {
    if (server.number != 0 && !(server.is(server_now) && server_now->runs())) return Obstacle::ServerDown;
    if (host.number == 0 || (host.is(host_now) && host_now->runs())) return Obstacle::None;
    const bool has_no_network = host.is(host_now) && host_now->awaits_network;
    return has_no_network || cut_off.contains(host.serial) ? Obstacle::HostCutOff : Obstacle::None;
  }
  Obstacle obstacle(const ClusterView& view) const {
    return obstacle(view.find(host.number), view.find(server.number), view.cut_off);
  }
};

}  // namespace clus::model

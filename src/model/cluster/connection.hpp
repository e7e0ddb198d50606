#pragma once
// Tracks which nodes a cluster handle is connected through, so that the handle fails when they fail. See
// docs/reference/clusters.md#connections.
#include <cstdint>
#include <string>

#include "model/cluster/view.hpp"

namespace clus::model {

struct Connection {
  // Identifies a node. `serial` distinguishes it from a later node that reuses its number.
  struct Node {
    std::uint32_t number = 0, serial = 0;  // both are 0 if there is no such node
    std::string name{};

    bool is(const NodeView* node) const { return node != nullptr && node->serial == serial; }
  };

  Node host{};                // the node on which the client program runs
  Node server{};              // the node to which the client program has connected
  bool follows_name = false;  // opened by cluster or role name, so the connection follows the core group's owner
  std::string played{};       // the simulated computer on which the handle was opened, if any

  bool depends_on_nodes() const { return host.number != 0 || server.number != 0; }

  enum class Obstacle { None, ServerDown, HostCutOff };

  // Returns what breaks the connection, if anything: the server node is down, or the client's node is cut off.
  // `host_now` and `server_now` are the current states of these nodes, or null if they no longer exist.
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

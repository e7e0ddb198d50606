#pragma once
// Transfers etcd's leadership away from a leader that is stopping or slow, since every write passes through the leader.
// All functions block, and `members` must begin with this machine's own member.
#include <optional>
#include <string>
#include <vector>

#include "net/kept_connections.hpp"

namespace clus::node {

// Hands the leadership to another voter if the local etcd member leads. Call it before stopping the member, because
// etcd itself would first wait for its clients.
void resign_leadership(const std::vector<net::Address>& members);

struct SlowLeader {
  std::string id{}, term{};
  std::vector<net::Address> silent{};     // the etcd members that answer late, including the leader
  std::vector<std::string> successors{};  // ids of the voters that answer promptly, the local member first
};

// Returns the etcd leader if it is slow while a majority of the other members answers promptly. Returns nothing if all
// members are slow, as during a large write, or if only this machine's link to the leader is. So that only one daemon
// acts, only the prompt member with the lowest id gets a result.
std::optional<SlowLeader> find_slow_leader(const std::vector<net::Address>& members, net::KeptConnections& kept);

// The result of replace_leader(). NotNeeded means that a second check no longer found that leader slow.
enum class Handover { NotNeeded, Done, Failed };
// Checks again that the etcd leader is slow, and then asks it to transfer its leadership. Takes a few seconds.
Handover replace_leader(const SlowLeader& leader, const std::vector<net::Address>& members, net::KeptConnections& kept);

}  // namespace clus::node

#pragma once
// Moves the leadership of etcd, through which every write passes. `members` begins with this machine's own.
// All three functions block. LeaderWatch calls the last two in its thread, and the Supervisor the first when it ends.
#include <optional>
#include <string>
#include <vector>

#include "net/kept_connections.hpp"

namespace clus::node {

// For a member that is about to stop. etcd itself would first wait for its clients.
void resign_leadership(const std::vector<net::Address>& members);

struct SlowLeader {
  std::string id{}, term{};
  std::vector<net::Address> silent{};     // the members that answer late; the leader is one of them
  std::vector<std::string> successors{};  // the ids of the others, the own one first
};

// Finds a leader that holds up a majority which is quick without it. Nothing is found if all are slow, as during a large
// change, or if only this machine's link to the leader is. Only one member of that majority finds it.
std::optional<SlowLeader> find_slow_leader(const std::vector<net::Address>& members, net::KeptConnections& kept);

// Looks a second time, and then asks the leader to hand over. It takes a few seconds.
enum class Handover { NotNeeded, Done, Failed };
Handover replace_leader(const SlowLeader& leader, const std::vector<net::Address>& members, net::KeptConnections& kept);

}  // namespace clus::node

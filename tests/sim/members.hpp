#pragma once
// A cluster in two subnets, under every fault of nodes, links and the witness, with splits, quarantine, forced quorum,
// added and evicted nodes, moves and drains. member_rules.hpp judges who is a member.
#include <cstdint>

namespace clus::sim {

void run_members_seed(std::uint64_t seed, bool tracing);

}  // namespace clus::sim

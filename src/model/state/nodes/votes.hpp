#pragma once
// Reads the quorum weights and current votes of a cluster's nodes.
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

struct Voter {
  std::uint32_t number = 0;
  std::uint32_t weight = 1;  // the configured NodeWeight
  std::uint32_t vote = 1;    // the current vote, as adjusted by dynamic quorum
  bool up = false;
  bool operator==(const Voter&) const = default;
};

std::set<std::uint32_t> weightless_nodes(Transaction& tx, const std::string& cluster_id);

// Returns the weight, vote and state of every node, ordered by node number.
std::vector<Voter> read_voters(Transaction& tx, const std::string& cluster_id);

}  // namespace clus::model

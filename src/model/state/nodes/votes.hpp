#pragma once
// The nodes of a cluster as voters.
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "model/transaction.hpp"

namespace clus::model {

struct Voter {
  std::uint32_t number = 0;
  std::uint32_t weight = 1;  // as configured
  std::uint32_t vote = 1;    // what it counts now
  bool up = false;
  bool operator==(const Voter&) const = default;
};

std::set<std::uint32_t> weightless_nodes(Transaction& tx, const std::string& cluster_id);

// Returns all nodes by number.
std::vector<Voter> read_voters(Transaction& tx, const std::string& cluster_id);

}  // namespace clus::model

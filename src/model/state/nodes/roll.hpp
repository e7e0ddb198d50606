#pragma once
// The nodes of a cluster as voters. A cluster of many nodes keeps them in one row, the roll, so that adding a node does
// not read all others. Nobody has to keep the roll up to date: it names the commit that it was made of, and a reader
// reads those nodes again that have changed since.
#include <cstdint>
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

// Returns all nodes by number, out of their own rows.
std::vector<Voter> read_voters(Transaction& tx, const std::string& cluster_id);

// Returns the same, by the roll if there is one that serves. `written` is the one node that this transaction has
// changed; 0: none.
std::vector<Voter> voters_by_roll(Transaction& tx, store::Store& store, const std::string& cluster_id,
                                  std::uint32_t written = 0);

// `voters` are all nodes as this transaction has found them, with or without its own changes.
void write_roll(Transaction& tx, const std::string& cluster_id, const std::vector<Voter>& voters);

}  // namespace clus::model

#pragma once
// The numbers of nodes, which callers know as their ids. A node gets the lowest one that is free.
#include <cstdint>
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

struct NewNumber {
  std::uint32_t number = 0;
  std::uint32_t serial = 0;  // see serial_in()
};

// Takes a number for a new node, and makes the cluster forget whoever had it before. `cluster` is its row, which is
// written. The transaction has the scope of the cluster and the global one.
NewNumber take_node_number(Transaction& tx, Context context, const std::string& cluster_id, Record cluster);

}  // namespace clus::model

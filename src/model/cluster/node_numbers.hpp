#pragma once
// Allocates node numbers, which the API shows as node IDs. A new node gets the lowest free number.
#include <cstdint>
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

struct NewNumber {
  std::uint32_t number = 0;
  std::uint32_t serial = 0;  // unique in the cluster's lifetime, unlike `number`, which can be reused
};

// Allocates a number for a new node, and removes all references to an evicted node that had this number. Writes the
// cluster's row, `cluster`. The transaction must guard both the cluster's and the global sequence key.
NewNumber take_node_number(Transaction& tx, Context context, const std::string& cluster_id, Record cluster);

}  // namespace clus::model

#pragma once
// Copies a cluster into another store, row by row.
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

// Copies the cluster as it is at one moment, with all its ids. Nothing in the copy waits for a machine, a resource DLL
// or a timer: its nodes and resources are simulated, it has no faults, and what was pending has started again at once.
// Each error has its cause. ObjectAlreadyExists: the target is not empty. InvalidState: the create has not ended.
Status copy_cluster(store::Store& source, const std::string& cluster_id, Context target);

// Copies every row as it is. ObjectAlreadyExists: the target is not empty.
Status copy_store(store::Store& source, store::Store& target);

// Writes any number of rows, in several transactions. ObjectAlreadyExists: `claim`, which guards the first, does not hold,
// or the target has another generation than the given one.
Status write_rows(store::Store& target, std::vector<store::Kv> rows, std::vector<store::Guard> claim,
                  store::Generation generation = 0);

}  // namespace clus::model

#pragma once
// Copies a cluster into another store, row by row.
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

// Copies a consistent snapshot of a cluster, with its IDs, into a new store. The copy has simulated nodes and resources
// and no injected faults, and its pending resources restart at once. Fails with ObjectAlreadyExists if the target has
// ever held a cluster, and with InvalidState while the cluster is being created or destroyed.
Status copy_cluster(store::Store& source, const std::string& cluster_id, Context target);

// Copies all rows of a store unchanged. Fails with ObjectAlreadyExists if the target has ever held a cluster.
Status copy_store(store::Store& source, store::Store& target);

// Writes any number of rows, in as many transactions as needed. Fails with ObjectAlreadyExists if the guards in `claim`
// fail in the first transaction, or if the target store was replaced and no longer has the given `generation`.
Status write_rows(store::Store& target, std::vector<store::Kv> rows, std::vector<store::Guard> claim,
                  store::Generation generation = 0);

}  // namespace clus::model

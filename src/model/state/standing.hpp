#pragma once
// The lifecycle stage of a cluster, which is stored in the cluster's row in clusters/. The stage and the quorum decide
// whether programs may see or change the cluster.
#include <cstdint>
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

// The lifecycle stage of a cluster, stored as the value `Stage`. Condemned means marked for deletion.
enum class Stage : std::uint32_t { Reserved = 1, Formed = 2, Complete = 3, Condemned = 4 };

// Returns the stage of a cluster, given its row. The stored value alone can be misleading.
Stage stage_of(const Record& cluster);

// The kind of setup call in progress, stored as the value `Kind` of a row in attempts/.
enum class AttemptKind : std::uint32_t { Create = 1, Add = 2, Destroy = 3 };

// Returns whether a cluster is visible to programs: it has formed, and is not marked for deletion.
bool is_seen(const Record& cluster);

// Returns a cluster's row if the cluster is fully created and has quorum. Fails with InvalidState while the formed
// cluster is still being created, and otherwise with RpcServerUnavailable.
Result<Record> complete_cluster(Transaction& tx, const std::string& cluster_id);

// Returns the row of a fully created cluster, even without quorum. For changes that need none, such as starting a node.
Result<Record> standing_cluster(Transaction& tx, const std::string& cluster_id);

}  // namespace clus::model

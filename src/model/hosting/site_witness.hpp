#pragma once
// Keeps a real cluster's votes and witness consistent with its site's etcd voters. See state/nodes/site_voters.hpp.
#include <string>

#include "model/catalog/plan.hpp"
#include "model/state/nodes/site_voters.hpp"

namespace clus::model {

inline constexpr char kVoterRunner[] = "voter";  // names the executor of a real cluster's witness; never stored

// Updates the cluster's votes from the etcd voters, and fails or starts its witness to match. Called by the elected
// daemon. If nothing has changed, writes nothing and contacts no other machine.
Status follow_site_voters(Context context, const std::string& cluster_id);

// Sets a new cluster's votes from the etcd voters, and creates a witness if exactly one voter is not a node. Does
// nothing if no voters are recorded.
void begin_with_site_votes(Transaction& tx, Context context, const Plan& plan);

// Deletes the witness if its file share is on the machine that has just become `node`.
void drop_witness_on(Transaction& tx, Context context, const std::string& cluster_id, std::uint32_t node);

}  // namespace clus::model

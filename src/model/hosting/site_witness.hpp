#pragma once
// Keeps a real cluster's votes and witness consistent with its site's etcd voters. See state/nodes/site_voters.hpp.
#include <string>

#include "model/state/nodes/site_voters.hpp"
#include "model/state/objects/plan.hpp"

namespace clus::model {

inline constexpr char kVoterRunner[] = "voter";  // the runner name of a real cluster's witness; never stored

// Copies the site's etcd voters to the cluster's votes, and fails or starts its witness. Called by the keeper daemon.
// If the cluster is up to date, writes nothing and contacts no other machine.
Status follow_site_voters(Context context, const std::string& cluster_id);

// Gives a new cluster its site's votes, and a witness if exactly one etcd voter is not a node. Does nothing if the site
// has stored no voters.
void begin_with_site_votes(Transaction& tx, Context context, const Plan& plan);

// Deletes the witness if its file share is on the machine that has just become `node`.
void drop_witness_on(Transaction& tx, Context context, const std::string& cluster_id, std::uint32_t node);

}  // namespace clus::model

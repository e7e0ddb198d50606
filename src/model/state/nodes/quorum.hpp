#pragma once
// Whether the nodes that are up are the cluster. Every node has a vote, or none, and so may a witness, which is a resource; who
// votes changes while nodes come and go (membership/derive.hpp). Without a majority the cluster does nothing and answers
// nobody, and its votes stay as they were until enough of those who have them are back.
// All of it stands in rows: of the nodes (node_rows.hpp) and run/quorum. At any time there is a quorum if and only if those that
// are up have a majority of the votes that stand there. A real cluster has the votes of its site instead: site_voters.hpp.
#include <string>
#include <string_view>

#include "model/state/nodes/votes.hpp"
#include "model/catalog/standard_objects.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

bool has_quorum(Transaction& tx, const std::string& cluster_id);

inline constexpr char kYieldingNode[] = "LowerQuorumPriorityNodeID";   // of the root key

// Whether votes_are_changed() is to be called when this value of the registry has changed.
bool decides_votes(std::string_view path, std::string_view value);

bool witness_votes(Transaction& tx, const std::string& cluster_id);

// Whether there would still be a quorum without a node, by its number, or the witness, by the id of its resource: down, or no member
// and no witness any more. InvalidParameter: it is neither.
enum class VoterLoss { Down, Evicted };
Result<bool> keeps_quorum_without(Context context, const std::string& cluster_id, const std::string& voter, VoterLoss loss);

// InvalidOperationOnQuorum, with its cause: the quorum needs the witness, or the cluster is real.
Error objection_to_stop_of_witness(Transaction& tx, const std::string& cluster_id);

// Checks a change of a node's key, before that is written. refusal::kBadNodeWeight.
Error objection_to_weight(Transaction& tx, const std::string& cluster_id, const Record& before, const Record& after);

}  // namespace clus::model

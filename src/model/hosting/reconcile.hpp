#pragma once
// Recomputes a cluster's members, votes and quorum. Call these functions in the transaction that changed an input, such
// as a node's power or a link's state.
#include <string>

#include "model/state/nodes/membership_rows.hpp"

namespace clus::model {

class Hosting;

// Recomputes and stores the membership, and notifies the groups. Do not pass the same `rows` twice.
//
// Without quorum, also retries a failed witness, which cannot recover otherwise: when a node is started or comes up, or
// `occasion` is Witness or Force. The node that acquires the witness gets the core group.
membership::Derived reconcile(MembershipRows& rows, Context context, membership::Occasion occasion = {});

// Recomputes and stores the membership as of the time of `hosting`, without retrying a failed witness.
membership::Derived reconcile(MembershipRows& rows, Hosting& hosting, membership::Occasion occasion);

// Recomputes the membership after an eviction, or a change of node weights, the witness or the voting rules.
membership::Derived votes_are_changed(Transaction& tx, Context context, const std::string& cluster_id);

}  // namespace clus::model

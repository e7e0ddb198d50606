#pragma once
// The one way in which the members, the votes and the quorum of a cluster change. Each function belongs in the
// transaction that has changed a fact.
#include <string>

#include "model/state/nodes/membership_rows.hpp"

namespace clus::model {

class Hosting;

// Derives the membership, stores it, and tells the groups. It takes the same `rows` only once.
//
// Without quorum nothing else can bring a failed witness back. So it is tried when a node is started or comes up, and on
// the occasions Witness and Force. The node on which it works gets the core group.
membership::Derived reconcile(MembershipRows& rows, Context context, membership::Occasion occasion = {});

// The same while groups advance, as of their time. It does not try the witness.
membership::Derived reconcile(MembershipRows& rows, Hosting& hosting, membership::Occasion occasion);

// Reconciles after an eviction, or a change of weights, of the witness or of the rules of votes.
membership::Derived votes_are_changed(Transaction& tx, Context context, const std::string& cluster_id);

}  // namespace clus::model

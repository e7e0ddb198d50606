#pragma once
// Capability flags that a clusnode daemon publishes in its heartbeat key.
#include "model/record.hpp"

namespace clus::model {

// Flag of a daemon that supports real clusters: it checks writes to them, and publishes its machine's network
// interfaces.
inline constexpr char kKnowsRealValue[] = "KnowsReal";

inline bool knows_real_clusters(const Record& alive) { return alive.number(kKnowsRealValue) != 0; }

// Capability flag: as the elected controller, this daemon copies etcd's voting members to each real cluster's quorum
// state. See site_voters.hpp.
inline constexpr char kKnowsSiteVotesValue[] = "KnowsVotes";

inline bool knows_site_votes(const Record& alive) { return alive.number(kKnowsSiteVotesValue) != 0; }

}  // namespace clus::model

#pragma once
// The row in which the keeper's daemon stores the voters for real clusters. Failures are thrown.
#include "model/state/nodes/site_voters.hpp"
#include "node/site/roster.hpp"

namespace clus::node {

model::SiteVoters stored_voters(store::Store& copy);  // none while there is no row

void store_as_down(store::Store& site, const std::string& voter);  // unless the row is missing, or changes meanwhile

// Returns whether the row is to be kept: it exists, or the site has a runner and all its daemons know the row.
bool wants_stored_voters(store::Store& copy, const Roster& roster);

// Returns whether the row is wanted, and does not name the voters of the roster yet, or has this machine as down.
bool are_stored_voters_behind(store::Store& copy, const Roster& roster, const std::string& self);

}  // namespace clus::node

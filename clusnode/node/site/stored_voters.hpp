#pragma once
// The stored list of etcd voters and their states, which the elected daemon maintains for real clusters. Failures are
// thrown.
#include "model/state/nodes/site_voters.hpp"
#include "node/site/roster.hpp"

namespace clus::node {

model::SiteVoters stored_voters(store::Store& copy);  // returns an empty list if none is stored

// Marks a voter as down in the stored list. Does nothing if the list is missing, or changes concurrently.
void store_as_down(store::Store& site, const std::string& voter);

// Returns whether the list of etcd voters must be kept in the store: it exists already, or the site has a resource
// runner and no daemon is too old for it.
bool wants_stored_voters(store::Store& copy, const Roster& roster);

// Returns whether the stored list of voters needs an update, because it differs from `roster` or has the machine `self`
// as down.
bool are_stored_voters_behind(store::Store& copy, const Roster& roster, const std::string& self);

}  // namespace clus::node

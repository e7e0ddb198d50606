#pragma once
// The names and addresses by which a site's machines reach each other. No cluster resource may use them.
#include "node/site/roster.hpp"
#include "runner/permissions/permissions.hpp"

namespace clus::node {

runner::Reserved reserved_in(const Roster& roster);

// Returns the names and addresses that no resource may use: the machines' names, all their interface addresses, and
// this machine's gateways.
Result<runner::Reserved> read_reserved(model::Context context);

}  // namespace clus::node

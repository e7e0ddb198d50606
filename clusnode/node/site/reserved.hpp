#pragma once
// The names and addresses by which the machines of a site reach each other. No resource may take them.
#include "node/site/roster.hpp"
#include "runner/permissions/permissions.hpp"

namespace clus::node {

runner::Reserved reserved_in(const Roster& roster);

// The same with the addresses of all interfaces of those machines, and with this one's gateways.
Result<runner::Reserved> read_reserved(model::Context context);

}  // namespace clus::node

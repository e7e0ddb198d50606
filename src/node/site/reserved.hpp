#pragma once
// The names and addresses by which the machines of a site reach each other. No resource may take them.
#include "node/site/roster.hpp"
#include "runner/permissions/permissions.hpp"

namespace clus::node {

runner::Reserved reserved_in(const Roster& roster);

}  // namespace clus::node

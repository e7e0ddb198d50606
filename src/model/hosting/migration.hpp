#pragma once
// Decides whether the live migration of a virtual machine fails. A successful one is an ordinary move.
#include <optional>
#include <string>

#include "failover/world.hpp"
#include "model/ground/transaction.hpp"
#include "model/hosting/dispatch.hpp"

namespace clus::model {

// Returns the failure of migrating the group's virtual machines live to its target, if any. Implements World::migrate.
std::optional<failover::FailedMigration> try_migration(Transaction& tx, const std::string& cluster_id,
                                                       Dispatch& dispatch, const failover::Group& group,
                                                       const failover::World& world);

}  // namespace clus::model

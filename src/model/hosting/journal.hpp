#pragma once
// Describes failures, restarts and moves in sentences, for the log, the history and error causes.
#include <string>

#include "base/text.hpp"
#include "failover/world.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Returns a node's name, or "the evicted node N" if the node is no longer a member.
std::string name_of_node(const failover::World& world, failover::NodeNumber number);

// Returns a sentence that says that `resource` depends on `provider`.
std::string describe_need(const failover::Resource& resource, const failover::Resource& provider);

// Describes a failure: the resource, the operation, the node, the error code and the cause.
std::string describe_failure(const failover::Resource& resource, const failover::Failure& failure,
                             const failover::World& world);

// Returns a message that says that the resource waits to come online, followed by `why`.
std::string describe_wait(const failover::Resource& resource, const std::string& why, const failover::World& world);

// Describes a group's move: the source, the target and the reason.
std::string describe_move(const failover::Group& group, const failover::Move& move, const failover::World& world);

// Describes a failed live migration: the virtual machine, the target, the error code and the cause.
std::string describe_migration(const failover::FailedMigration& failed, const failover::World& world);

std::string describe_happening(const failover::Group& group, const failover::Happening& happening,
                               const failover::World& world);

// Logs the group's new failures, restarts and moves, once the transaction is committed.
void log_journal(Transaction& tx, const std::string& cluster_id, const failover::Group& group,
                 const failover::World& world);

}  // namespace clus::model

#pragma once
// Failures, restarts and moves in words, for the log and for whoever asks why.
#include <string>

#include "failover/world.hpp"
#include "model/transaction.hpp"

namespace clus::model {

inline std::string in_quotes(const std::string& name) { return '"' + name + '"'; }

// Also names a node that is no member any more.
std::string name_of_node(const failover::World& world, failover::NodeNumber number);

// Returns a sentence: the resource cannot run without the provider.
std::string describe_need(const failover::Resource& resource, const failover::Resource& provider);

// Returns whole sentences: which resource has failed, on which node, in what, with which code, and why.
std::string describe_failure(const failover::Resource& resource, const failover::Failure& failure,
                             const failover::World& world);

// Returns whole sentences: the start of the resource waits, and why.
std::string describe_wait(const failover::Resource& resource, const std::string& why, const failover::World& world);

// Returns a sentence: from where to where the group has moved, and why.
std::string describe_move(const failover::Group& group, const failover::Move& move, const failover::World& world);

// Returns whole sentences: which virtual machine has failed to migrate, to which node, with which code, and why.
std::string describe_migration(const failover::FailedMigration& failed, const failover::World& world);

std::string describe_happening(const failover::Group& group, const failover::Happening& happening,
                               const failover::World& world);

// Writes the journal of a group to the log, once the transaction is committed.
void log_journal(Transaction& tx, const std::string& cluster_id, const failover::Group& group,
                 const failover::World& world);

}  // namespace clus::model

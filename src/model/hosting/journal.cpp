#include "model/hosting/journal.hpp"

#include "base/error_names.hpp"
#include "base/visit.hpp"
#include "model/ground/keys.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {
namespace {

using failover::Failure;
using failover::MoveReason;

const char* what_it_did(Failure::In in) {
  switch (in) {
    case Failure::In::Start:
      return "failed to come online";
    case Failure::In::Stop:
      return "failed to go offline";
    case Failure::In::Terminate:
      return "could not be terminated";
    case Failure::In::Request:
      return "failed";
    default:
      return "failed while it was online";
  }
}

std::string why_of(const failover::Resource& resource, const Failure& failure) {
  if (!failure.why.empty()) return " " + failure.why;
  if (failure.in == Failure::In::Request) return " A program called FailClusterResource.";
  if (failure.status != Error::Timeout || failure.in == Failure::In::Service) return {};
  if (failure.in == Failure::In::Terminate)
    return " It did not report within its DeadlockTimeout of " + std::to_string(resource.deadlock_limit_ms) + " ms.";
  return " It did not report within its PendingTimeout of " + std::to_string(resource.pending_limit_ms) +
         " ms. Raise this property if it needs longer.";
}

std::string reason_of(const failover::Move& move, const failover::World& world) {
  std::string failed = move.culprit.empty()
                           ? "a resource failed"
                           : "resource " + in_quotes(move.culprit) + " failed with " + error_in_words(move.status);
  const std::string from = name_of_node(world, move.from), to = name_of_node(world, move.to);
  switch (move.reason) {
    case MoveReason::Command:
      return "a program requested it";
    case MoveReason::Migration:
      return "a program requested a live migration";
    case MoveReason::Drain:
      return from + " was drained";
    case MoveReason::Resume:
      return to + " was resumed";
    case MoveReason::Failover:
      return failed;
    case MoveReason::Return:
      return failed + " before a move was complete";
    case MoveReason::Failback:
      return "it fails back to a preferred owner";
    case MoveReason::NodeLost:
      return from + " was lost";
    case MoveReason::Start:
      return "it could not start on " + from;
    default:
      return {};
  }
}

}  // namespace

std::string name_of_node(const failover::World& world, failover::NodeNumber number) {
  const failover::Node* const node = world.find(number);
  return node ? node->name : "the evicted node " + std::to_string(number);
}

std::string describe_need(const failover::Resource& resource, const failover::Resource& provider) {
  return "Resource " + in_quotes(resource.name) + " needs resource " + in_quotes(provider.name) + ".";
}

std::string describe_failure(const failover::Resource& resource, const Failure& failure, const failover::World& world) {
  const bool stays = failure.in == Failure::In::Terminate && resource.is_stuck;
  return "Resource " + in_quotes(resource.name) + " " + what_it_did(failure.in) + " on " +
         name_of_node(world, failure.node) + " with " + error_in_words(failure.status) + "." +
         why_of(resource, failure) + (stays ? " It may still run, so its group stays there." : "");
}

std::string describe_wait(const failover::Resource& resource, const std::string& why, const failover::World& world) {
  return "Resource " + in_quotes(resource.name) + " waits to come online on " +
         name_of_node(world, resource.order.node) + ". " + why;
}

std::string describe_move(const failover::Group& group, const failover::Move& move, const failover::World& world) {
  const std::string reason = reason_of(move, world);
  return "Group " + in_quotes(group.name) + " moved from " + name_of_node(world, move.from) + " to " +
         name_of_node(world, move.to) + (reason.empty() ? "" : ", because " + reason) + ".";
}

std::string describe_migration(const failover::FailedMigration& failed, const failover::World& world) {
  return "The live migration of resource " + in_quotes(failed.resource) + " to " + name_of_node(world, failed.to) +
         " failed with " + error_in_words(failed.status) + ". " + failed.why;
}

std::string describe_happening(const failover::Group& group, const failover::Happening& happening,
                               const failover::World& world) {
  const auto describe = overloaded{
      [&](const failover::Failed& failed) {
        return describe_failure(group.resources[failed.resource], failed.failure, world);
      },
      [&](const failover::Restarted& restart) {
        return "Resource " + in_quotes(group.resources[restart.resource].name) + " is restarted on " +
               name_of_node(world, restart.node) + ", because it failed with " + error_in_words(restart.after) + ".";
      },
      [&](const failover::GaveUp& gave_up) {
        return "Group " + in_quotes(group.name) + " stays on " + name_of_node(world, gave_up.owner) +
               (gave_up.is_stuck    ? ", because a resource could not be terminated."
                : gave_up.is_locked ? ", because it is locked."
                                    : ", because no other node can host it.");
      },
      [&](const failover::FailedMigration& failed) { return describe_migration(failed, world); },
      [&](const failover::Move& move) { return describe_move(group, move, world); }};
  return std::visit(describe, happening);
}

void log_journal(Transaction& tx, const std::string& cluster_id, const failover::Group& group,
                 const failover::World& world) {
  if (group.journal.empty()) return;
  const std::string cluster = tx.read(keys::cluster(cluster_id)).value_or(Record{}).text(value::kName) + ": ";
  for (const failover::Happening& each : group.journal) {
    std::string line = cluster + describe_happening(group, each, world);
    if (std::holds_alternative<failover::Restarted>(each) || std::holds_alternative<failover::Move>(each))
      tx.log_when_done(std::move(line));
    else
      tx.warn_when_done(std::move(line));
  }
}

}  // namespace clus::model

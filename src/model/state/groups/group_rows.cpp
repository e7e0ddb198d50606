#include "model/state/groups/group_rows.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "base/numbers.hpp"
#include "model/state/groups/drain_arrival.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model {
namespace {

using failover::NodeNumber;
using failover::Place;
using State = Place::State;

// Names of optional row values.
constexpr char kMoveKind[] = "MoveKind", kRecalledTo[] = "RecalledTo", kMoveReason[] = "MoveFor";
constexpr char kLockedOn[] = "LockedOn";  // the drained node on which a lock has kept the group
constexpr char kMovedFrom[] = "MovedFrom", kMovedFor[] = "MovedFor", kMovedAt[] = "MovedAt";
constexpr char kFailedIn[] = "FailedIn", kFailedWith[] = "FailedWith", kFailedNode[] = "FailedNode";
constexpr char kFailedAt[] = "FailedAt", kFailedWhy[] = "FailedWhy", kRestartedAt[] = "RestartedAt";
constexpr char kMovedBy[] = "MovedBy", kMovedWith[] = "MovedWith";
constexpr char kMigrationOf[] = "MigrationOf", kMigrationTo[] = "MigrationTo", kMigrationStatus[] = "MigrationStatus";
constexpr char kMigrationAt[] = "MigrationAt", kMigrationWhy[] = "MigrationWhy";

std::vector<NodeNumber> numbers(const std::vector<std::string>& texts) {
  std::vector<NodeNumber> found;
  for (const std::string& text : texts)
    if (const auto number = stored_number(text)) found.push_back(number);
  return found;
}

void put_nodes(Record& row, const char* value, const std::vector<NodeNumber>& nodes) {
  std::vector<std::string> texts;
  for (const NodeNumber node : nodes) texts.push_back(std::to_string(node));
  if (texts.empty())
    row.remove(value);
  else
    row.set_list(value, texts);
}

void put_tally(Record& row, const failover::Tally& tally) {
  put_number(row, value::kFailures, tally.count);
  put_time(row, value::kFailuresSince, tally.since_ms);
}
failover::Tally tally_in(const Record& row) {
  return {row.number(value::kFailures), time_in(row, value::kFailuresSince)};
}

State state_in(const Record& row) {
  if (row.number(value::kLost) != 0) return State::Lost;
  if (row.number(value::kMoveTo) != 0) return State::Moving;
  if (row.number(value::kStays) != 0) return State::Staying;
  return row.number(value::kReturnTo) != 0 ? State::Arriving : State::Settled;
}

}  // namespace

std::int64_t time_in(const Record& row, const char* value) { return static_cast<std::int64_t>(row.big(value)); }

void put_time(Record& row, const char* value, std::int64_t time_ms) {
  if (time_ms != 0)
    row.set_big(value, static_cast<std::uint64_t>(time_ms));
  else
    row.remove(value);
}

void put_number(Record& row, const char* value, std::uint32_t number) {
  if (number != 0)
    row.set_number(value, number);
  else
    row.remove(value);
}

void put_text(Record& row, const char* value, const std::string& text) {
  if (!text.empty())
    row.set_text(value, text);
  else
    row.remove(value);
}

void read_settings(failover::Group& group, const Record& key) {
  group.id = key.name;
  group.name = key.text("Name");
  group.preferred = numbers(key.list("PreferredOwners"));
  group.failovers_allowed = key.number("FailoverThreshold", group.failovers_allowed);
  group.failover_period_h = key.number("FailoverPeriod", group.failover_period_h);
  group.goes_back = key.number("AutoFailbackType") == 1;
  group.back_from_h = key.number("FailbackWindowStart", group.back_from_h);
  group.back_to_h = key.number("FailbackWindowEnd", group.back_to_h);
  group.priority = key.number("Priority", group.priority);
  group.locked = key.number("LockedFromMoving") == 1;
  group.persistent_state = key.number("PersistentState");
}

void read_settings(failover::Resource& resource, const Record& key) {
  resource.id = key.name;
  resource.name = key.text("Name");
  resource.type = key.text("Type");
  resource.possible = numbers(key.list("PossibleOwners"));
  const std::uint32_t action = key.number("RestartAction", static_cast<std::uint32_t>(resource.action));
  if (action <= static_cast<std::uint32_t>(failover::RestartAction::Failover))
    resource.action = static_cast<failover::RestartAction>(action);
  resource.restarts = key.number("RestartThreshold", resource.restarts);
  resource.restart_period_ms = key.number("RestartPeriod", resource.restart_period_ms);
  resource.restart_delay_ms = key.number("RestartDelay", resource.restart_delay_ms);
  resource.retry_ms = key.number("RetryPeriodOnFailure", resource.retry_ms);
  resource.pending_limit_ms = key.number("PendingTimeout", resource.pending_limit_ms);
  resource.deadlock_limit_ms = key.number("DeadlockTimeout", resource.deadlock_limit_ms);
  resource.persistent_state = key.number("PersistentState");
}

Place read_place(const Record& row) {
  Place::Memory memory;
  memory.away = row.number(value::kAway) != 0;
  memory.failed_on = numbers(row.list(value::kFailedOn));
  memory.drained_from = row.number(value::kDrainedFrom);
  memory.has_survived_drain = memory.drained_from != 0 && row.number(value::kArrivedFrom) == memory.drained_from;
  memory.was_locked_in_drain = memory.drained_from != 0 && row.number(kLockedOn) == memory.drained_from;
  memory.exempt_on = row.number(value::kExempt);
  memory.activated_on = row.number(value::kActivatedOn);
  memory.held = row.number(value::kHeld) != 0;
  memory.recalled_to = row.number(kRecalledTo);
  if (row.number(value::kMoveTo) != 0) {
    memory.move = static_cast<failover::MoveKind>(row.number(kMoveKind));
    memory.reason = static_cast<failover::MoveReason>(row.number(kMoveReason));
  }
  // A stored MoveKind may still name a drain that has ended. Ignore it then.
  const bool is_drain = memory.move == failover::MoveKind::Drain || memory.move == failover::MoveKind::ForcedDrain;
  if (is_drain && memory.drained_from == 0) memory.move = failover::MoveKind::Plain;
  return {state_in(row), row.number(value::kOwner), row.number(value::kMoveTo), row.number(value::kReturnTo),
          std::move(memory)};
}

void write_place(Record& row, const Place& place) {
  row.set_number(value::kOwner, place.owner());
  put_number(row, value::kLost, place.state() == State::Lost ? 1 : 0);
  put_number(row, value::kStays, place.state() == State::Staying ? 1 : 0);
  put_number(row, value::kMoveTo, place.target());
  put_number(row, value::kReturnTo, place.source());
  const Place::Memory& memory = place.memory();
  put_number(row, value::kAway, memory.away ? 1 : 0);
  put_nodes(row, value::kFailedOn, memory.failed_on);
  put_number(row, value::kDrainedFrom, memory.drained_from);
  put_number(row, value::kArrivedFrom, memory.has_survived_drain ? memory.drained_from : 0);
  put_number(row, kLockedOn, memory.was_locked_in_drain ? memory.drained_from : 0);
  put_number(row, value::kExempt, memory.exempt_on);
  put_number(row, value::kActivatedOn, memory.activated_on);
  put_number(row, value::kHeld, memory.held ? 1 : 0);
  put_number(row, kRecalledTo, memory.recalled_to);
  put_number(row, kMoveKind, static_cast<std::uint32_t>(memory.move));
  put_number(row, kMoveReason, static_cast<std::uint32_t>(memory.reason));
}

failover::FailedMigration failed_migration_in(const Record& row) {
  const std::int64_t at_ms = time_in(row, kMigrationAt);
  // A stored failure from before the last change of owner is stale.
  if (at_ms == 0 || at_ms < time_in(row, value::kOwnerSince)) return {};
  return {row.text(kMigrationOf), row.number(kMigrationTo), from_win32(row.number(kMigrationStatus)), at_ms,
          row.text(kMigrationWhy)};
}

void read_running(failover::Group& group, const Record& row) {
  group.failed_migration = failed_migration_in(row);
  group.place = read_place(row);
  group.failovers = tally_in(row);
  group.online_since_ms = time_in(row, value::kOnlineSince);
  const std::int64_t moved_ms = time_in(row, kMovedAt);
  // A stored move record from before the last change of owner is stale.
  if (moved_ms != 0 && moved_ms >= time_in(row, value::kOwnerSince))
    group.last_move = {row.number(kMovedFrom),
                       group.place.owner(),
                       static_cast<failover::MoveReason>(row.number(kMovedFor)),
                       moved_ms,
                       row.text(kMovedBy),
                       from_win32(row.number(kMovedWith))};
}

void write_running(Record& row, const failover::Group& group) {
  write_place(row, group.place);
  put_tally(row, group.failovers);
  put_time(row, value::kOnlineSince, group.online_since_ms);
  put_number(row, kMovedFrom, group.last_move.from);
  put_number(row, kMovedFor, static_cast<std::uint32_t>(group.last_move.reason));
  put_time(row, kMovedAt, group.last_move.at_ms);
  put_text(row, kMovedBy, group.last_move.culprit);
  put_number(row, kMovedWith, to_win32(group.last_move.status));
  const failover::FailedMigration& migration = group.failed_migration;
  put_text(row, kMigrationOf, migration.resource);
  put_number(row, kMigrationTo, migration.to);
  put_number(row, kMigrationStatus, to_win32(migration.status));
  put_time(row, kMigrationAt, migration.at_ms);
  put_text(row, kMigrationWhy, migration.why);
}

bool forget_history_on(Record& row, NodeNumber node) {
  const Record before = row;
  const auto remove_if_of_node = [&](const char* node_value, std::initializer_list<const char*> others) {
    if (row.number(node_value) != node) return;
    row.remove(node_value);
    for (const char* each : others) row.remove(each);
  };
  remove_if_of_node(kMovedFrom, {kMovedFor, kMovedAt, kMovedBy, kMovedWith});
  remove_if_of_node(kMigrationTo, {kMigrationOf, kMigrationStatus, kMigrationAt, kMigrationWhy});
  remove_if_of_node(kFailedNode, {kFailedIn, kFailedWith, kFailedAt, kFailedWhy, kRestartedAt});
  return !(row == before);
}

GroupState noted_state(const Record& row) {
  return static_cast<GroupState>(row.number(value::kState, static_cast<std::uint32_t>(GroupState::Offline)));
}

bool note_state(Record& row, GroupState was, GroupState is, std::int64_t now_ms) {
  if (was == is && noted_state(row) == is) return false;
  // Record the time of the state change, unless an unchanged state is merely being stored for the first time, as for a
  // group that was created online.
  if (was != is || row.find(value::kState)) put_time(row, value::kStateSince, now_ms);
  row.set_number(value::kState, static_cast<std::uint32_t>(is));
  return true;
}

std::int64_t in_state_since(const Record& row, GroupState state) {
  const std::int64_t noted_ms = noted_state(row) == state ? time_in(row, value::kStateSince) : 0;
  return noted_ms == 0 && state == GroupState::Online ? time_in(row, value::kOnlineSince) : noted_ms;
}

void read_running(failover::Resource& resource, const Record& row) {
  resource.wanted = row.number(value::kWanted) != 0;
  resource.state = resource_state(row);
  resource.status = from_win32(row.number(value::kStatus));
  resource.due_ms = time_in(row, value::kDue);
  resource.failures = tally_in(row);
  resource.restarting = row.number(value::kRestarting) != 0;
  if (const std::uint32_t in = row.number(kFailedIn); in != 0)
    resource.last_failure = {static_cast<failover::Failure::In>(in),
                             from_win32(row.number(kFailedWith)),
                             row.number(kFailedNode),
                             time_in(row, kFailedAt),
                             row.text(kFailedWhy),
                             time_in(row, kRestartedAt)};
}

void write_running(Record& row, const failover::Resource& resource) {
  row.set_number(value::kState, static_cast<std::uint32_t>(resource.state));
  row.set_number(value::kStatus, to_win32(resource.status));
  put_time(row, value::kDue, resource.due_ms);
  put_tally(row, resource.failures);
  put_number(row, value::kWanted, resource.wanted ? 1 : 0);
  put_number(row, value::kRestarting, resource.restarting ? 1 : 0);
  const failover::Failure& failure = resource.last_failure;
  if (failure.in == failover::Failure::In::Nothing) return;
  put_number(row, kFailedIn, static_cast<std::uint32_t>(failure.in));
  put_number(row, kFailedWith, to_win32(failure.status));
  put_number(row, kFailedNode, failure.node);
  put_time(row, kFailedAt, failure.at_ms);
  put_text(row, kFailedWhy, failure.why);
  put_time(row, kRestartedAt, failure.restarted_ms);
}

}  // namespace clus::model

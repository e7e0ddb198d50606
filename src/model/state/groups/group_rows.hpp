#pragma once
// Groups and resources as src/failover sees them, out of the records that hold them, and back. Two records hold each: its
// key in the registry, for what is set, and its run-time row, for how it runs. Other versions of the library read and
// write the same rows at the same time.
#include "failover/group.hpp"
#include "model/record.hpp"

namespace clus::model {

void read_settings(failover::Group& group, const Record& key);
void read_settings(failover::Resource& resource, const Record& key);

void read_running(failover::Group& group, const Record& row);
void read_running(failover::Resource& resource, const Record& row);
void write_running(Record& row, const failover::Group& group);
void write_running(Record& row, const failover::Resource& resource);

// The place alone. In a row a group that is lost or moving is not also staying: `Stays` beside `Lost` or `MoveTo` means
// nothing, and is not written again.
failover::Place read_place(const Record& row);
void write_place(Record& row, const failover::Place& place);

// The state of a group follows from its resources. Its row only notes the last one seen, for the time of the change.
// Notes that it has gone from `was` to `is`, and returns whether that is news. It is news, too, if both are the same and
// the row has another one: dependencies or resources have been added or removed.
bool note_state(Record& row, GroupState was, GroupState is, std::int64_t now_ms);
GroupState noted_state(const Record& row);
// Returns since when the group has had this state, its present one. 0: the row does not know.
std::int64_t in_state_since(const Record& row, GroupState state);

// A time in a row, in ms since 1970. 0, for never, is not stored.
std::int64_t time_in(const Record& row, const char* value);
void put_time(Record& row, const char* value, std::int64_t time_ms);
// Neither are 0 and an empty text.
void put_number(Record& row, const char* value, std::uint32_t number);
void put_text(Record& row, const char* value, const std::string& text);

// Its status is None unless the last move of the group was a live migration that failed.
failover::FailedMigration failed_migration_in(const Record& row);

// Removes the last move, failed migration or failure from the row of a group or resource, if that names the node.
// Returns whether the row has changed.
bool forget_history_on(Record& row, failover::NodeNumber node);

}  // namespace clus::model

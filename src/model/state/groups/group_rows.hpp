#pragma once
// Converts between stored records and the Group and Resource structures of src/failover. Each group or resource has two
// records: a registry key with its settings, and a run-time row with its state. Other library versions read and write
// the same rows concurrently.
#include "failover/group.hpp"
#include "model/catalog/record.hpp"

namespace clus::model {

void read_settings(failover::Group& group, const Record& key);
void read_settings(failover::Resource& resource, const Record& key);

void read_running(failover::Group& group, const Record& row);
void read_running(failover::Resource& resource, const Record& row);
void write_running(Record& row, const failover::Group& group);
void write_running(Record& row, const failover::Resource& resource);

// Reads a group's placement, meaning its owner and any move in progress, from its run-time row.
failover::Place read_place(const Record& row);
void write_place(Record& row, const failover::Place& place);

// Stores a group's new state `is` and the time of the change in the group's row, and returns whether the row changed.
// If the previous state `was` equals `is`, only corrects an outdated stored state, as after adding or removing
// resources.
bool note_state(Record& row, GroupState was, GroupState is, std::int64_t now_ms);
GroupState noted_state(const Record& row);
// Returns the time at which a group entered `state`, which must be its current state. Returns 0 if the time is unknown.
std::int64_t in_state_since(const Record& row, GroupState state);

// Reads a time from a row, in ms since 1970. Returns 0, for never, if the value is missing.
std::int64_t time_in(const Record& row, const char* value);
void put_time(Record& row, const char* value, std::int64_t time_ms);
// Stores a number in a row, or removes the value if the number is 0.
void put_number(Record& row, const char* value, std::uint32_t number);
// Stores a string in a row, or removes the value if the string is empty.
void put_text(Record& row, const char* value, const std::string& text);

// Returns the details of a group's failed live migration. The status is None unless that was the group's last move.
failover::FailedMigration failed_migration_in(const Record& row);

// Removes the records of the last move, failed migration and failure from a group's or resource's row, if they name
// `node`. Returns whether the row changed.
bool forget_history_on(Record& row, failover::NodeNumber node);

}  // namespace clus::model

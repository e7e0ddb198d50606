#pragma once
// Shows data: as JSON, or as tables.
#include <string>
#include <vector>

#include "json.hpp"
#include "objects.hpp"

namespace clusctl {

// JSON with escapes for what could command a terminal.
void print_json(const Json& value);

struct Column {
  const char* heading;
  const char* member;
};

// The columns of the objects of a kind: those that `show` has, and behind them those of its own list.
std::vector<Column> columns_of(Kind kind, bool own_list);

// A heading for each column, and a line for each object; nothing when there is none.
void print_table(std::vector<Column> columns, const Json& objects);

// A line for each member, of which an array has texts: what it is, in words, and its value.
void print_members(const Json& object);

// A line for each.
void print_names(const std::vector<std::string>& names);

// What records.hpp has of a whole cluster.
void print_all(const Json& cluster);

// In one line, such as "Node majority and witness Share, vote 1".
std::string quorum_words(const Json& quorum);

// The same for the voters of a real cluster: "3 of 3 up, 2 needed: 1 may fail".
std::string voters_words(const Json& site);

}  // namespace clusctl

#pragma once
// A batch of the store's watch, decoded: what one transaction has changed in a cluster, key by key of its registry and row by
// row of its run-time state.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/catalog/record.hpp"
#include "store/store.hpp"

namespace clus::notify {

struct ValueChange {
  std::string name;                        // folded
  bool removed = false;
  std::size_t index = 0;                   // among the values after the change, or before it if it was removed
};

// A registry key. Values that stand in rows of their own are among those of the records here when they have changed.
struct KeyChange {
  std::string path;                        // folded; empty: the root
  model::Record before, after;             // without a name and values where there is no key
  bool in_batch = false;                   // its record is: else only values beside it or its security have changed
  bool created = false, deleted = false, secured = false;
  std::vector<ValueChange> values;         // those that came, went or are different now

  const model::Value& value(const ValueChange& change) const {   // as it is now, or as it was before it went
    return (change.removed ? before : after).values[change.index];
  }

  bool changed(std::string_view folded_value) const;
};

// A row of run-time state.
struct RowChange {
  enum class Kind { Node, Group, Resource };
  Kind kind = Kind::Node;
  std::string id;                          // of the object, as the registry names it
  std::optional<model::Record> after;      // none: deleted
  std::optional<model::Record> before{};   // only of a group that is not new

  std::uint32_t number_before(const char* value) const { return before ? before->number(value) : 0; }
  std::uint32_t number_after(const char* value) const { return after ? after->number(value) : 0; }
};

struct Changes {
  std::vector<KeyChange> keys;             // in the order in which the batch first names them
  std::vector<RowChange> rows;
  std::optional<bool> quorum;              // whether there is one from now on, if that was written
  std::optional<model::Record> faults;     // those of the cluster from now on, if they were written
  std::int64_t written_ms = 0;             // when the transaction ran; 0: it has written no record
  bool destroyed = false;                  // the root is gone, and the cluster with it
};

bool quorum_in(const std::optional<model::Record>& row);   // as the row run/quorum says it, or when there is none

Changes read_changes(const std::string& cluster_id, const store::Batch& batch);

// Ids of nodes stand in the store with leading zeros, so that they sort.
std::string row_id(RowChange::Kind kind, std::string_view stored);

// The path and the name behind it in a key of the store, "<path>\x01<name>".
struct PathAndName { std::string_view path, name; };
PathAndName split(std::string_view rest);

}  // namespace clus::notify

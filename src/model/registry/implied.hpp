#pragma once
// Implied registry keys and values: those that programs see although they are not stored.
//
// MS-CMRP 3.1.3.3 requires every private property to be a value in the object's Parameters key. Only properties that
// were set are stored, and readers add the others. That keeps creation cheap, and gives stored objects the properties
// that are added later. A resource type with private properties has an implied Parameters key as well.
//
// If a program deletes an implied value, a tombstone row keeps it from being implied again.
#include <optional>
#include <string>
#include <string_view>

#include "model/state/objects/private_values.hpp"

namespace clus::model::registry {

// Returns whether `path` is a Parameters key in which unset private properties appear with their defaults. That holds
// for resources, and for resource types that have private properties.
bool has_implied_values(std::string_view path);
// Returns whether the path is the key of a resource type that shows a Parameters subkey even if none is stored.
bool has_implied_subkey(std::string_view path);

// Returns the stored registry key that must exist for `path` to exist. That is `path` itself, except that a resource
// type's Parameters key needs only the type's key.
std::string_view anchor_of(std::string_view path);

// Supplies the default and computed private properties that appear in a Parameters key without being stored.
// has_implied_values() must hold for the key's path.
class ImpliedValues {
 public:
  ImpliedValues(Transaction& tx, const std::string& cluster_id, const std::string& path);

  // Returns the rows to prefetch for reading the key and calling add_to().
  static Foreseen rows(const std::string& cluster_id, const std::string& path);

  // Returns the default or computed value of the private property `name`. Returns nothing if the stored value applies,
  // or the property is unknown or was deleted. `stored` is null if no value is stored.
  std::optional<Value> find(const std::string& name, const Value* stored) const;

  // Adds the default and computed property values to the key's stored record.
  void add_to(Record& record) const;

  // Writes a tombstone that hides a deleted property's default. Returns false if one exists, or if `name` is not a
  // property.
  bool hide(const std::string& name);

 private:
  Transaction& tx_;
  const std::string marks_;  // key prefix of the tombstones of deleted values
  const PrivateValues values_;
};

}  // namespace clus::model::registry

#pragma once
// Implied registry keys and values: those that programs see although they are not stored.
//
// MS-CMRP 3.1.3.3 requires every private property to be a value in the object's Parameters key. Only properties that
// were set are stored, and readers add the others. That keeps creation cheap, and also covers objects that an older
// library stored. A resource type with private properties has an implied Parameters key as well.
//
// If a program deletes an implied value, a tombstone row keeps it from being implied again.
#include <optional>
#include <string>
#include <string_view>

#include "model/state/objects/private_values.hpp"

namespace clus::model::registry {

// Returns whether the path is a Parameters key that shows unstored private properties: that of a resource, or of a
// resource type that has any.
bool has_implied_values(std::string_view path);
// Returns whether the path is the key of a resource type that shows a Parameters subkey even if none is stored.
bool has_implied_subkey(std::string_view path);

// Returns the path of the stored key on which this key's existence depends: the parent for a resource type's implied
// Parameters key, and otherwise `path` itself.
std::string_view anchor_of(std::string_view path);

// Adds the private properties that are not stored to a Parameters key, within one transaction. has_implied_values()
// must hold for the key's path.
class ImpliedValues {
 public:
  ImpliedValues(Transaction& tx, const std::string& cluster_id, const std::string& path);

  // Returns the rows to prefetch for reading the key and calling add_to().
  static Foreseen rows(const std::string& cluster_id, const std::string& path);

  // Returns the default or computed value that programs see in place of `stored`, which is null if the key stores no
  // value of this name. Returns nothing if the stored state applies.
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

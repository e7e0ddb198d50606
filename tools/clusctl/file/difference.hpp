#pragma once
// Compares a cluster's desired configuration with its current one.
#include "description.hpp"

namespace clusctl::file {

struct Change {
  enum class Action { Add, Change, Remove } action;
  std::string kind, name, detail;
};

// Returns whether the file key `key` has a different value in a merged object than in the existing one
// (`object.present`). References to other objects are compared case-insensitively.
bool differs(const Object& object, std::string_view key);
// Returns whether a merged object is new or differs from the existing one, ignoring child objects.
bool differs(const Object& object);

// Lists the changes that applying `wanted` makes, with secret values hidden. `wanted` must have been through merge(),
// unless the cluster is new.
std::vector<Change> changes_to(const Object& wanted);

// Returns the properties to send in order to turn `present` into `wanted`. An empty value resets a property to its
// default.
std::vector<Setting> settings_to_send(const Settings& wanted, const Settings& present);

}  // namespace clusctl::file

#pragma once
// Decides which properties a cluster file can contain and what their defaults are, using the library's property tables.
#include "description.hpp"

namespace clusctl::file {

enum class Scope { Common, Private };

// The reason why a cluster file cannot contain a property.
struct Rejection {
  std::string what;        // the message; empty if the property is allowed
  bool is_a_loss = false;  // whether `export` reports the omission; false for runtime state, for example
};

// Checks whether a file can contain this property and value. Also gives `setting` the spelling and type from the
// library's property table.
Rejection judge(const Object& object, Scope scope, Setting& setting);

// Returns a property's default value, or a setting with empty data if the property is unknown.
Setting default_setting(const Object& object, Scope scope, const std::string& name);

void drop_defaults(Object& object);

// Returns whether `apply` must write a common property directly to the registry, instead of using a control code.
bool goes_by_registry(std::string_view name);

}  // namespace clusctl::file

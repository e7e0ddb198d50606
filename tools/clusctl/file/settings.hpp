#pragma once
// Which properties a file can have, and what they are while it does not have them. The tables are those of the library.
#include "description.hpp"

namespace clusctl::file {

enum class Scope { Common, Private };

// Why a file cannot have a property.
struct Rejection {
  std::string what;        // empty: it can
  bool is_a_loss = false;  // else the file says it in another way, or it only tells a state
};

// Also gives the setting the name and the type that its table has.
Rejection judge(const Object& object, Scope scope, Setting& setting);

// Returns a setting without bytes if no table has the property.
Setting default_setting(const Object& object, Scope scope, const std::string& name);

// Returns whether the library runs in strict mode.
bool is_strict();

// Returns the private properties that the library stores when it creates the object.
Settings initial_settings(const Object& object);
// Returns the common properties that strict mode may give such an object. They stay if a file leaves them out.
Settings release_defaults(const Object& object);

void drop_defaults(Object& object);

// Removes the default settings of quarantine and isolation, except those that a user has `set`.
void drop_unset_resiliency(Object& cluster, const Names& set);

// Returns whether a common property has to be written to the registry, because a control code would refuse it.
bool goes_by_registry(std::string_view name);

}  // namespace clusctl::file

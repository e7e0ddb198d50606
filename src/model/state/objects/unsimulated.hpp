#pragma once
// The common properties that steer placement, starts or votes on Windows, and are only stored here.
#include "base/strict.hpp"
#include "model/object_kind.hpp"
#include "model/record.hpp"

namespace clus::model {

// Gives an advisory for each that a change of the object's key has set to a value that would make a difference.
void advise_of_unsimulated(const StrictMode& strict, ObjectKind kind, const Record& before, const Record& after);

}  // namespace clus::model

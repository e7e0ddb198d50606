#pragma once
// Warns about common properties that affect placement, starts or votes on Windows, but that this library only stores.
#include "base/strict.hpp"
#include "model/object_kind.hpp"
#include "model/record.hpp"

namespace clus::model {

// Records an advisory for each unsimulated property that has changed to a value that would have an effect on Windows.
// `before` and `after` are the object's registry key.
void advise_of_unsimulated(const StrictMode& strict, ObjectKind kind, const Record& before, const Record& after);

}  // namespace clus::model

#pragma once
// Warns about common properties that affect placement, starts or votes on Windows, but that this library only stores.
#include "base/warnings.hpp"
#include "model/catalog/object_kind.hpp"
#include "model/catalog/record.hpp"

namespace clus::model {

// Warns about each changed property that would take effect on Windows, but that the simulation ignores. `before` and
// `after` are the object's registry key.
void advise_of_unsimulated(const Warnings& warnings, ObjectKind kind, const Record& before, const Record& after);

}  // namespace clus::model

#pragma once
// Checks that a cluster file is consistent in itself. The library enforces the remaining cluster rules during the trial
// run (see preflight.hpp).
#include "description.hpp"

namespace clusctl::file {

bool has_disk_id(const Object& disk);

// Checks that names are valid and unique and that references resolve, and spells each reference like its target. Throws
// a Mistake for the first error.
void check_references(Object& cluster);

// Validates a parsed cluster file, including references, quorum and properties. Also calls fill_plain_defaults().
void check_file(Object& cluster);

}  // namespace clusctl::file

#pragma once
// Checks that a cluster file is consistent in itself. The library enforces the remaining cluster rules during the trial
// run (see preflight.hpp).
#include "description.hpp"

namespace clusctl::file {

bool has_disk_id(const Object& disk);

// Validates a parsed cluster file, including references, quorum and properties. Also calls fill_plain_defaults().
void check_file(Object& cluster);

}  // namespace clusctl::file

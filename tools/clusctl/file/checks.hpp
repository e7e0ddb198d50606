#pragma once
// Checks that the parts of a description fit together. The rules of clusters are left to the library, which is asked in
// a preflight.
#include "description.hpp"

namespace clusctl::file {

bool has_disk_id(const Object& disk);

// Gives each name that refers to an object the spelling of that object. Throws the first Mistake.
void check_references(Object& cluster);

// Does the same and more for a file, and fills in its plain defaults.
void check_file(Object& cluster);

}  // namespace clusctl::file

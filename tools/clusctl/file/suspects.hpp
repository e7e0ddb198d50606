#pragma once
// Finds values in a cluster file that are valid, but probably not what the author intended.
#include "description.hpp"

namespace clusctl::file {

// Returns the locations of values in which JSON seems to have read a path's backslash as an escape, as in "C:\temp".
std::vector<Place> places_of_pasted_paths(const Object& cluster);

// Returns a warning for each private property of a resource whose name looks like a misspelling of a known one.
std::vector<std::pair<Place, std::string>> misspelled_properties(const Object& cluster);

}  // namespace clusctl::file
